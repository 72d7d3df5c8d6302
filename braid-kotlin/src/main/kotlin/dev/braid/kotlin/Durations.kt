/* Settings that take Kotlin's durations. For all others there is toJavaDuration(). */
package dev.braid.kotlin

import dev.braid.FanOut
import dev.braid.Rate
import dev.braid.Retry
import kotlin.time.Duration
import kotlin.time.toJavaDuration

/** Returns this policy with a deadline for each call, [timeout] after its start. */
public fun FanOut.withTimeout(timeout: Duration): FanOut = withTimeout(timeout.toJavaDuration())

/** Returns this policy with a time-out for each attempt of a task. */
public fun FanOut.withTaskTimeout(timeout: Duration): FanOut = withTaskTimeout(timeout.toJavaDuration())

/** Returns this policy with a deadline that is [margin] earlier than the enclosing one, which leaves the caller time to respond. */
public fun FanOut.withMargin(margin: Duration): FanOut = withMargin(margin.toJavaDuration())

/** Returns this policy with a second attempt beside each one that takes longer than [delay]; the first answer wins. */
public fun FanOut.withHedge(delay: Duration): FanOut = withHedge(delay.toJavaDuration())

/** Returns this rule with a delay of [first] before the first retry, multiplied by [factor] for each further one. */
public fun Retry.backoff(first: Duration, factor: Double = 1.0): Retry = backoff(first.toJavaDuration(), factor)

/** Returns this rule with an exponential backoff that starts at [first], grows by [factor], and is capped at [max]. */
public fun Retry.backoff(first: Duration, factor: Double, max: Duration): Retry =
    backoff(first.toJavaDuration(), factor, max.toJavaDuration())

/** Returns a rate limit of [permits] per [period], evenly spaced. See [Rate.of]. */
public fun rateOf(permits: Int, period: Duration): Rate = Rate.of(permits, period.toJavaDuration())

/** Returns a rate limit of at most [permits] within any [period]. See [Rate.slidingWindow]. */
public fun slidingWindowRateOf(permits: Int, period: Duration): Rate = Rate.slidingWindow(permits, period.toJavaDuration())

/** Lets no attempt start under this rate for [duration], in any policy. Does not block. See [Rate.pause]. */
public fun Rate.pause(duration: Duration): Unit = pause(duration.toJavaDuration())
