/** One shared load for many callers, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.shared;

import org.jspecify.annotations.NullMarked;
