/* Settings that take Kotlin's durations. For all others there is toJavaDuration(). */
package dev.braid.kotlin

import dev.braid.FanOut
import dev.braid.Rate
import dev.braid.Retry
import kotlin.time.Duration
import kotlin.time.toJavaDuration

/** Returns a copy of this policy with a timeout for each call, measured from the start of the call. */
public fun FanOut.withTimeout(timeout: Duration): FanOut = withTimeout(timeout.toJavaDuration())

/** Returns a copy of this policy with a timeout for each attempt of a task. */
public fun FanOut.withTaskTimeout(timeout: Duration): FanOut = withTaskTimeout(timeout.toJavaDuration())

/** Returns a copy of this policy whose deadline is [margin] before the enclosing deadline, leaving the caller time to respond. */
public fun FanOut.withMargin(margin: Duration): FanOut = withMargin(margin.toJavaDuration())

/** Returns a copy of this policy that starts a hedged attempt when an attempt takes longer than [delay]. The first result wins. */
public fun FanOut.withHedge(delay: Duration): FanOut = withHedge(delay.toJavaDuration())

/** Returns a copy of this rule that waits [first] before the first retry, and multiplies the delay by [factor] for each later retry. */
public fun Retry.backoff(first: Duration, factor: Double = 1.0): Retry = backoff(first.toJavaDuration(), factor)

/** Returns a copy of this rule with exponential backoff that starts at [first], grows by [factor], and is capped at [max]. */
public fun Retry.backoff(first: Duration, factor: Double, max: Duration): Retry =
    backoff(first.toJavaDuration(), factor, max.toJavaDuration())

/** Returns a rate limit of [permits] per [period], evenly spaced. See [Rate.of]. */
public fun rateOf(permits: Int, period: Duration): Rate = Rate.of(permits, period.toJavaDuration())

/** Returns a rate limit of at most [permits] within any [period]. See [Rate.slidingWindow]. */
public fun slidingWindowRateOf(permits: Int, period: Duration): Rate = Rate.slidingWindow(permits, period.toJavaDuration())

/** Pauses this rate limit for [duration], so that no attempt starts in any policy that uses it. Does not block. See [Rate.pause]. */
public fun Rate.pause(duration: Duration): Unit = pause(duration.toJavaDuration())

/** Reports that [tokens] are left of the service's quota, which resets in [resetIn]. Does not block. See [Rate.remaining]. */
public fun Rate.remaining(tokens: Long, resetIn: Duration): Unit = remaining(tokens, resetIn.toJavaDuration())
