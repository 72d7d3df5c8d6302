/**
 * The policies that wrap a task's function: retries, hedging, permits, rate limits and timeouts. Each is one small class:
 * {@code RetryLayer}, {@code HedgeLayer}, one of {@code PermitsLayer}, {@code RateLayer} and {@code JointLimitsLayer}, and
 * {@code TimeoutLayer}.
 *
 * <p>{@link dev.braid.internal.attempt.AttemptLayers} alone decides how they nest, and {@link dev.braid.FanOut} gives the reasons. A run
 * whose policy has none of them calls the function directly. All of them wait on the task's own thread, using a {@code Waiter}, so
 * cancelling the task also aborts the wait.
 *
 * <p>{@code HedgeLayer} runs two attempts over a {@code HedgeSource}, and {@code HedgeFanIn} cancels the slower one. {@code Backoff},
 * {@code RetryRule}, {@code RetryTokens} and {@code HedgeDelay} implement the public value types, which
 * {@code AttemptAccess} unwraps. {@code TimedAttempt} is an attempt with a timeout. Permits and rates are in the {@code limit} package.
 */
@NullMarked
package dev.braid.internal.attempt;

import org.jspecify.annotations.NullMarked;
