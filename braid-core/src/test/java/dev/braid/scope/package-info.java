/** Tests scopes, forks, completion queues and {@code parts}. */
@NullMarked
package dev.braid.scope;

import org.jspecify.annotations.NullMarked;
