/**
 * The policies that wrap a task's function: retries, hedging, permits, rate limits and timeouts. Each is a small layer class. From
 * outermost to innermost, they are {@code RetryLayer}, {@code HedgeLayer}, a layer for shared limits ({@code PermitsLayer},
 * {@code RateLayer} or {@code JointLimitsLayer}), {@code TimeoutLayer}, and the {@code LateCheck} of the {@code run} package.
 *
 * <p>{@link dev.braid.internal.attempt.AttemptLayers} alone decides how the layers nest, and the
 * {@linkplain dev.braid##nesting-order API documentation} gives the reasons. All layers wait
 * on the task's own thread, using a {@code Waiter}, so cancelling the task also aborts the wait.
 *
 * <p>{@code HedgeLayer} runs two attempts over a {@code HedgeSource}, and {@code HedgeFanIn} cancels the slower attempt. {@code Backoff},
 * {@code RetryRule}, {@code RetryTokens} and {@code HedgeDelay} implement the public value types, which {@code AttemptAccess} unwraps.
 * {@code RetryLayer} shares its {@code RetryLoop} with {@code BlockRetries}, which retries without a policy. {@code TimedAttempt} is an
 * attempt with a timeout. Permits and rate limits are in the {@code limit} package.
 */
@NullMarked
package dev.braid.internal.attempt;

import org.jspecify.annotations.NullMarked;
