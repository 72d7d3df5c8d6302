/**
 * Retries, hedges, permits, rates and timeouts: the policies that wrap a task's function, one small class each:
 * {@code RetryLayer}, {@code HedgeLayer}, {@code PermitsLayer}, {@code RateLayer} and {@code TimeoutLayer}.
 *
 * <p>{@link dev.braid.internal.attempt.AttemptLayers} alone decides how they nest; {@code docs/policies.md} has the picture. A run whose
 * policy has none of them calls the function directly. All of them wait in the task's own thread, by a {@code Waiter}, so cancellation ends
 * the wait like the task itself.
 *
 * <p>{@code HedgeLayer} runs two attempts over a {@code HedgeSource}, and {@code HedgeFanIn} cancels the slower one. {@code Backoff},
 * {@code RetryRule}, {@code RetryTokens}, {@code HedgeDelay}, {@code Latencies}, {@code PermitPool}, {@code AdaptiveLimit}, {@code
 * PermitRequest} and {@code RateLimiter} with its {@code RateAlgorithm} stand behind the public values, which {@code AttemptAccess}
 * reaches. {@code TimedAttempt} is an attempt with a timeout, and {@code PermitContext} is the context of one that holds permits.
 */
@NullMarked
package dev.braid.internal.attempt;

import org.jspecify.annotations.NullMarked;
