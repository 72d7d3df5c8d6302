/** Honoring Retry-After. */
@NullMarked
package dev.braid.examples.throttled;

import org.jspecify.annotations.NullMarked;
