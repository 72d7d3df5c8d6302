package dev.braid.internal.plan;

import dev.braid.Hedge;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The options for each attempt of a task. A component is null if it is not set. The {@code attempt} package applies them. */
public record AttemptOptions(
        @Nullable Retry retry,
        @Nullable Hedge hedge,
        @Nullable Permits permits,
        @Nullable Rate rate,
        @Nullable Duration timeout) {

    static final AttemptOptions NONE = new AttemptOptions(null, null, null, null, null);

    public boolean isEmpty() {
        return retry == null && hedge == null && permits == null && rate == null && timeout == null;
    }

    /** Returns the options for a function that only one thread may call at a time, which rules out a hedge. */
    public AttemptOptions sequential() {
        return new AttemptOptions(retry, null, permits, rate, timeout);
    }

    /** Returns the options for the caller of a remote run. The members apply the timeout, so that waiting for a slot does not count. */
    public AttemptOptions atRemoteCaller() {
        return new AttemptOptions(retry, hedge, permits, rate, null);
    }

    AttemptOptions withRetry(Retry retry) {
        return new AttemptOptions(retry, hedge, permits, rate, timeout);
    }

    AttemptOptions withHedge(Hedge hedge) {
        return new AttemptOptions(retry, hedge, permits, rate, timeout);
    }

    AttemptOptions withPermits(Permits permits) {
        return new AttemptOptions(retry, hedge, permits, rate, timeout);
    }

    AttemptOptions withRate(Rate rate) {
        return new AttemptOptions(retry, hedge, permits, rate, timeout);
    }

    AttemptOptions withTimeout(Duration timeout) {
        return new AttemptOptions(retry, hedge, permits, rate, timeout);
    }
}
