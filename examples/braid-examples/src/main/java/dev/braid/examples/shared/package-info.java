/** Request coalescing. */
@NullMarked
package dev.braid.examples.shared;

import org.jspecify.annotations.NullMarked;
