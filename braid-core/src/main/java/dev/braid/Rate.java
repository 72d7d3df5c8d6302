package dev.braid;

import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Durations;
import dev.braid.internal.limit.Cost;
import dev.braid.internal.limit.RateAcquisition;
import dev.braid.internal.limit.RateContext;
import dev.braid.internal.limit.RateLimiter;
import dev.braid.internal.limit.RateRequest;
import dev.braid.internal.limit.SlidingWindowLog;
import dev.braid.internal.limit.TokenBucket;
import dev.braid.internal.plan.LimitOrder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A rate at which attempts may begin, over all calls that share it. For the quota of a service, such as 5000 requests per hour, take {@link
 * #slidingWindow}; to spread attempts evenly, {@link #of}. Create a rate as a constant, and give it to each {@link FanOut#withRate policy}
 * that calls the service. Thread-safe.
 *
 * <pre>{@code
 * static final Rate QUOTA = Rate.slidingWindow(5_000, ofHours(1));     // never more than 5000 within an hour
 * static final Rate SEARCHES = Rate.of(100, ofSeconds(1)).burst(10);   // one every 10 ms, after a pause 10 at once
 * }</pre>
 *
 * <p>What counts is the moment just before an attempt begins, however late a timer or a thread was until then. A service counts when
 * requests arrive: if it is strict, and their time on the way and pauses of the thread vary by 50 ms, make the period 50 ms longer.
 *
 * <p>Fair: attempts begin in the order in which they arrived. A wait ends when its context is cancelled or its thread interrupted; later
 * attempts then move up, and no turn is used up. Under overload, a rate skips waiters that have too little time left, as {@link Permits}
 * do.
 */
public final class Rate {

    private final RateRequest request;

    static {
        AttemptAccess.RATE.provide(rate -> rate.request);
        LimitOrder.RATE_ID.provide(rate -> rate.request.limiter().id());
    }

    private Rate(RateLimiter limiter, Cost cost) {
        this.request = new RateRequest(limiter, cost);
    }

    /**
     * Returns a rate of one attempt every {@code period / permits}: {@code of(100, ofSeconds(1))} allows one every 10 ms.
     *
     * <p>At least this interval lies between two attempts. Late timers and threads lower the average rate, by some 0.1 ms for each
     * attempt; a {@linkplain #burst burst} compensates for them, and is needed to reach more than a few thousand attempts per second.
     *
     * @throws IllegalArgumentException if {@code permits} is less than 1, or {@code period} is not longer than zero
     */
    public static Rate of(int permits, Duration period) {
        requirePermit(permits, period, "Rate.of");
        return new Rate(new RateLimiter(new TokenBucket(permits, nanos(period, "Rate.of"), 1)), Cost.ONE);
    }

    /**
     * Returns a rate of at most {@code permits} attempts within any {@code period}, wherever that begins. All of them may begin at once,
     * and the next ones as soon as these are a period old.
     *
     * <p>Attempts of other JVMs, and of this one before a restart, are not counted.
     *
     * <p>With more than 10,000 permits, up to 0.01 % of them may be used again only later than that; this bounds the memory to 400 kB.
     *
     * @throws IllegalArgumentException if {@code permits} is less than 1, or {@code period} is not longer than zero
     */
    public static Rate slidingWindow(int permits, Duration period) {
        requirePermit(permits, period, "Rate.slidingWindow");
        return new Rate(new RateLimiter(new SlidingWindowLog(permits, nanos(period, "Rate.slidingWindow"))), Cost.ONE);
    }

    private static void requirePermit(int permits, Duration period, String method) {
        if (permits < 1) {
            throw new IllegalArgumentException(method + "(" + permits + ", " + period + "): there must be at least 1 permit");
        }
    }

    private static long nanos(Duration period, String method) {
        return Durations.nanos(Durations.requirePositive(period, "period", method));
    }

    /**
     * Returns a new rate like this one, which saves up to {@code attempts} unused turns, so that this number of attempts can begin at once.
     * Within a period, as many more may begin than the rate has permits: {@code of(17, ofSeconds(30)).burst(17)} allows 34 in 30 seconds.
     *
     * @throws IllegalArgumentException if {@code attempts} is less than 1
     * @throws UnsupportedOperationException if this rate is a {@linkplain #slidingWindow sliding window}, which allows bursts anyway
     */
    public Rate burst(int attempts) {
        if (attempts < 1) {
            throw new IllegalArgumentException("Rate.burst(" + attempts + "): the burst must be at least 1");
        }
        return new Rate(request.limiter().withBurst(attempts), request.cost());
    }

    /**
     * Returns the same rate with a cost per task: each attempt uses as many tokens as {@code cost} returns, instead of one. The numbers of
     * permits and of the burst then count tokens.
     *
     * <pre>{@code
     * static final Rate TOKENS = Rate.of(30_000, ofMinutes(1)).burst(30_000).weighing(Prompt::maxTokens);
     * }</pre>
     *
     * <p>Cheap attempts do not overtake an expensive one, except that an attempt that costs 0 waits only for a {@linkplain #pause pause}.
     * An attempt that costs more than the burst or the whole sliding window waits until all tokens are available, and its excess delays
     * later attempts.
     *
     * @param cost as for {@link Permits#weighing(ToLongFunction)}
     */
    public <T> Rate weighing(ToLongFunction<? super T> cost) {
        return new Rate(request.limiter(), Cost.computedBy(cost, "Rate.weighing"));
    }

    /**
     * Replaces the {@linkplain #weighing estimated cost} of the calling attempt with its actual cost. Call it in the task's function, once
     * the service has reported what it used. Does not block. An attempt that does not settle keeps its estimate, even if it fails.
     *
     * <p>If the estimate was too low, the debit delays later attempts. If it was too high, the refund is available at once. But a rate
     * never holds more tokens than its {@linkplain #burst burst}, and a sliding window refunds nothing once the charge has left the window.
     *
     * @throws IllegalArgumentException if {@code cost} is negative
     * @throws IllegalStateException if the calling code is not in the {@link Context} of an attempt that this rate has charged with a cost
     *     function. A function on a {@linkplain FanOut#on cluster} never is, because the rate applies at the caller
     */
    public void settle(long cost) {
        if (cost < 0) {
            throw new IllegalArgumentException("Rate.settle(" + cost + "): the cost must not be negative; pass the attempt's whole cost,"
                    + " not the difference from its estimate");
        }
        if (!RateContext.trySettle(request.limiter(), cost)) {
            throw new IllegalStateException("Rate.settle(" + cost + "): " + this + " has no estimate for the calling code; give the rate a"
                    + " cost function with weighing, and call settle in a task that runs under it, or in that task's Context");
        }
    }

    /**
     * Lets no attempt start under this rate for {@code duration}, in any policy; for example, after a 429 response with a
     * {@link RetryAfterHeader Retry-After} header. Running attempts continue. Does not block.
     *
     * <p>Afterward, attempts resume evenly spaced at the average rate, and the capacity for a burst has to build up again. So pause a
     * per-second or per-minute rate rather than a daily quota. Pause before you {@linkplain #settle settle}, or the refund may let further
     * attempts start. Overlapping pauses last until the later end, and a duration that is not positive has no effect.
     */
    public void pause(Duration duration) {
        if (Objects.requireNonNull(duration, "duration").isPositive()) {
            request.limiter().pause(CurrentContext.host(), Durations.nanos(duration));
        }
    }

    /**
     * Waits for a turn, then runs {@code block} in the calling thread.
     *
     * @throws DeadlineExceededException if the deadline passed before the block began
     * @throws CancelledException if the context was cancelled otherwise before the block began
     * @throws InterruptedException if the calling thread was interrupted before the block began
     */
    public <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        return this.<R, X>callWithTokens(block, block);
    }

    /** Like {@link #call}, without a result. */
    public <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        this.<@Nullable Object, X>callWithTokens(block, () -> {
            block.run();
            return null;
        });
    }

    private <R extends @Nullable Object, X extends Exception> R callWithTokens(Object block, TaskCallable<? extends R, X> function)
            throws X, InterruptedException {
        var tokens = new RateAcquisition(List.of(request), Objects.requireNonNull(block, "block"), CurrentContext.node());
        R result;
        try {
            tokens.acquire(block.getClass()); // without a policy, durations are estimated per call site
            Context context = tokens.settlementContext();
            result = context == null ? function.call() : context.<R, X>call(function);
        } catch (Throwable thrown) {
            tokens.onThrew();
            throw thrown;
        }
        tokens.onSucceeded();
        return result;
    }

    @Override
    public String toString() {
        return request.limiter().toString();
    }
}
