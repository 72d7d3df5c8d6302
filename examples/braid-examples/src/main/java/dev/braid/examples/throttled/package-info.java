/** Honoring Retry-After, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.throttled;

import org.jspecify.annotations.NullMarked;
