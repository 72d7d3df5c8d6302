/** Tasks behind a Resilience4j circuit breaker. */
@NullMarked
package dev.braid.examples.breaker;

import org.jspecify.annotations.NullMarked;
