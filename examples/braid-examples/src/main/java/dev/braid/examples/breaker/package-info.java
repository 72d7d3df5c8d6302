/** Tasks behind a Resilience4j circuit breaker, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.breaker;

import org.jspecify.annotations.NullMarked;
