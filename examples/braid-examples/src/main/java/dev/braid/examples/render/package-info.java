/** Long CPU-bound tasks in a server. */
@NullMarked
package dev.braid.examples.render;

import org.jspecify.annotations.NullMarked;
