/** Rate limiting by tokens, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.quota;

import org.jspecify.annotations.NullMarked;
