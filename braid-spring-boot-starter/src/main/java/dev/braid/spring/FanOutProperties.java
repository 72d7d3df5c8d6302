package dev.braid.spring;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties of one policy. Each corresponds to the {@link dev.braid.FanOut} option of the same name.
 *
 * @param limit Maximum number of concurrent tasks per call. Unlimited by default.
 * @param timeout Timeout for a whole call, after which its tasks are cancelled.
 * @param margin How long before the request's deadline a call times out, leaving time to send a response.
 * @param taskTimeout Timeout for each attempt of a task.
 * @param keepingLateResults Whether an attempt that returns after its timeout or cancellation succeeds, even with its interrupt pending.
 * @param discardingLateResults Whether an attempt that returns after its timeout or cancellation counts as timed out or cancelled, even if
 *     it has dealt with the cancellation.
 * @param retry How failed tasks are retried.
 * @param hedge When to start a second attempt while a slow one is still running.
 * @param permits Names of pools under braid.permits. Each attempt takes one permit from each pool. For a per-task cost, declare a Permits
 *     bean with "weighing", and list its name here.
 * @param maxWaiting Maximum queue length for each of the policy's permit pools. An attempt that would exceed it fails with a
 *     QueueFullException. Unbounded by default. With 0, attempts never wait. Other policies that share the pool are not bound by it.
 * @param rate Rate limit for this policy's attempts. It is not a bean; to inject or pause a rate limit, define it under braid.rates.
 * @param rates Names of shared rate limits under braid.rates. All of them apply, in addition to "rate". For a per-task cost, declare a Rate
 *     bean with "weighing", and list its name here.
 * @param toleratingAll Whether a call returns the successful results, no matter how many tasks fail.
 * @param drainingOnFailure Whether a failure lets the running tasks finish instead of cancelling them.
 * @param partialOnDeadline Whether a call that reaches its deadline returns the outcomes so far instead of throwing.
 * @param window Maximum number of results to buffer for ordering or for a slow consumer.
 * @param forComputing Whether to run tasks on platform threads, for long CPU-bound work.
 * @param cleanUpTime How long a cancelled task may clean up before it is interrupted again. Defaults to 5s for the first repeat.
 * @param grace How long a cancelled task may keep running before it is reported as stuck.
 */
record FanOutProperties(
        @Nullable Integer limit,
        @Nullable Duration timeout,
        @Nullable Duration margin,
        @Nullable Duration taskTimeout,
        @DefaultValue("false") boolean keepingLateResults,
        @DefaultValue("false") boolean discardingLateResults,
        @Nullable RetryProperties retry,
        @Nullable HedgeProperties hedge,
        @DefaultValue List<String> permits,
        @Nullable Integer maxWaiting,
        @Nullable RateProperties rate,
        @DefaultValue List<String> rates,
        @DefaultValue("false") boolean toleratingAll,
        @DefaultValue("false") boolean drainingOnFailure,
        @DefaultValue("false") boolean partialOnDeadline,
        @Nullable Integer window,
        @DefaultValue("false") boolean forComputing,
        @Nullable Duration cleanUpTime,
        @Nullable Duration grace) {

    /**
     * The properties of a {@link dev.braid.Retry}.
     *
     * @param times Maximum number of retries after the first attempt. Zero disables retries.
     * @param backoff Delay before the first retry.
     * @param factor Multiplier applied to the delay after each retry, for exponential backoff.
     * @param longestBackoff Maximum delay between attempts.
     * @param jitter Fraction by which each delay is randomly lengthened or shortened.
     * @param on Exception types to retry. Causes match too, as with Retry.onCause rather than Retry.on, because Spring's HTTP clients wrap
     *     exceptions. By default, everything except errors is retried.
     * @param onTimeout Whether to retry attempts that timed out, in addition to the exceptions listed in "on".
     * @param unless Exception types not to retry. Causes match too, as with Retry.unlessCause.
     * @param retryAfter Whether to take the delay from the Retry-After header when an exception from a Spring HTTP client has one. Also set
     *     a timeout on the policy: a task whose delay would exceed it fails immediately.
     */
    record RetryProperties(
            @Nullable Integer times,
            @Nullable Duration backoff,
            @DefaultValue("1") double factor,
            @Nullable Duration longestBackoff,
            @DefaultValue("0") double jitter,
            @DefaultValue List<Class<? extends Throwable>> on,
            @DefaultValue("false") boolean onTimeout,
            @DefaultValue List<Class<? extends Throwable>> unless,
            @DefaultValue("false") boolean retryAfter) {}

    /**
     * The properties of a {@link dev.braid.Hedge}.
     *
     * @param after Delay before a second attempt starts.
     * @param afterP95 Initial delay before a second attempt starts. Once the 95th percentile latency of recent attempts is known, it is
     *     used instead.
     */
    record HedgeProperties(@Nullable Duration after, @Nullable Duration afterP95) {}

    /**
     * The properties of a {@link dev.braid.Rate}.
     *
     * @param attempts Maximum number of attempts that may start in each period.
     * @param period Length of the period. Defaults to 1s.
     * @param burst Number of attempts that may start together after an idle period. Defaults to 1.
     * @param slidingWindow Whether a period's attempts are a quota that may be used in a single burst, instead of being evenly spaced.
     *     Cannot be combined with "burst".
     */
    record RateProperties(
            @Nullable Integer attempts,
            @DefaultValue("1s") Duration period,
            @Nullable Integer burst,
            @DefaultValue("false") boolean slidingWindow) {}
}
