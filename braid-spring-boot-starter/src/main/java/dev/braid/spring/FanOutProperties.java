package dev.braid.spring;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of one policy. Each stands for the method of {@link dev.braid.FanOut} with that name.
 *
 * @param limit How many tasks of a call run at once. Unlimited by default.
 * @param timeout Ends a call that takes longer.
 * @param margin How long before the deadline of its request a call ends, so that there is time to answer.
 * @param taskTimeout Ends an attempt of a task that takes longer.
 * @param retry How failed tasks are retried.
 * @param hedge When a second attempt starts beside a slow one.
 * @param permits The names of pools under braid.permits. Each attempt takes one permit from each.
 * @param maxWaiting The queue bound for each of these pools. An attempt that would exceed it fails with a QueueFullException.
 * @param rate How many attempts may start in a time.
 * @param rates The names of shared rate limits under braid.rates. All of them apply, in addition to "rate".
 * @param toleratingAll Whether a call returns what has succeeded, however many tasks fail.
 * @param partialOnDeadline Whether a call that its deadline ends returns the outcomes it has, instead of throwing.
 * @param window How many results may be held back for order or for a slow reader.
 * @param forComputing Whether tasks compute for long, and run on platform threads.
 * @param cleanUpTime How long a cancelled task may clean up before it is interrupted again.
 * @param grace How long after its cancel a running task is reported as stuck.
 */
record FanOutProperties(
        @Nullable Integer limit,
        @Nullable Duration timeout,
        @Nullable Duration margin,
        @Nullable Duration taskTimeout,
        @Nullable RetryProperties retry,
        @Nullable HedgeProperties hedge,
        @DefaultValue List<String> permits,
        @Nullable Integer maxWaiting,
        @Nullable RateProperties rate,
        @DefaultValue List<String> rates,
        @DefaultValue("false") boolean toleratingAll,
        @DefaultValue("false") boolean partialOnDeadline,
        @Nullable Integer window,
        @DefaultValue("false") boolean forComputing,
        @Nullable Duration cleanUpTime,
        @Nullable Duration grace) {

    /**
     * The properties of a {@link dev.braid.Retry}.
     *
     * @param times How many attempts may follow the first. Zero disables retries.
     * @param backoff The delay before the first retry.
     * @param factor By how much the delay grows with each retry.
     * @param longestBackoff The longest delay.
     * @param jitter The fraction by which a delay is made longer or shorter at random.
     * @param on The exceptions that are retried, also where another one has them as its cause. All but errors by default.
     * @param onTimeout Whether attempts that exceeded their time-out are retried, beside the exceptions in "on".
     * @param unless The exceptions that are not retried, also where another one has them as its cause.
     * @param retryAfter Whether the delay is that of the header Retry-After, where an exception of Spring's HTTP clients has one. Give the
     *     policy a timeout, too: a task whose delay would outlast it fails at once.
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
     * @param after The time after which a second attempt starts.
     * @param afterP95 Starts it after the 95th percentile of recent attempts, and after this time until that is known.
     */
    record HedgeProperties(@Nullable Duration after, @Nullable Duration afterP95) {}

    /**
     * The properties of a {@link dev.braid.Rate}.
     *
     * @param attempts How many attempts may start in each period.
     * @param period The period.
     * @param burst How many attempts may start at once after a quiet time.
     * @param slidingWindow Whether this is a quota that may be used all at once, instead of an even pace.
     */
    record RateProperties(
            @Nullable Integer attempts,
            @DefaultValue("1s") Duration period,
            @Nullable Integer burst,
            @DefaultValue("false") boolean slidingWindow) {}
}
