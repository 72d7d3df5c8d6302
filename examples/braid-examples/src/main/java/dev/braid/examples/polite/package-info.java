/** Rate limiting per host, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.polite;

import org.jspecify.annotations.NullMarked;
