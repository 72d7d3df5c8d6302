/** Request coalescing, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.shared;

import org.jspecify.annotations.NullMarked;
