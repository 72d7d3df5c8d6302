package dev.braid.property;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.property.AttemptPolicy.RetryPolicy;
import dev.braid.test.internal.VirtualTimeHost;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

/** Creates the {@link FanOut} that a {@link Tree.Policy} describes. */
final class PolicyFactory {

    private static final double HALF = 0.5;

    private PolicyFactory() {}

    static FanOut of(Call call, SharedLimits shared, VirtualTimeHost host) {
        Tree.Policy policy = call.run().policy();
        FanOut fanOut = policy.limit() == 0 ? FanOut.unlimited() : FanOut.limit(policy.limit());
        if (policy.threadPerTask()) {
            fanOut = fanOut.threadPerTask();
        }
        if (!policy.interrupts()) {
            fanOut = fanOut.withoutInterrupts();
        }
        if (policy.timeoutMillis() != 0) {
            fanOut = fanOut.withTimeout(millis(policy.timeoutMillis()));
        }
        if (policy.taskTimeoutMillis() != 0) {
            fanOut = fanOut.withTaskTimeout(millis(policy.taskTimeoutMillis()));
        }
        fanOut = withAttemptPolicy(fanOut, policy.attemptPolicy(), shared);
        fanOut = switch (policy.attemptPolicy().late()) {
            case DEFAULT, DEFAULT_WITH_ACTION -> fanOut;
            case DISCARDED_WITH_ACTION -> fanOut.discardingLateResults();
            case KEPT -> fanOut.keepingLateResults();
        };
        if (policy.attemptPolicy().hasDiscardAction()) {
            fanOut = fanOut.handlingDiscarded(Integer.class, call::recordDiscard);
        }
        fanOut = withBounds(fanOut, policy.bounds(), call, host);
        return policy.window() == 0 ? fanOut : fanOut.withWindow(policy.window());
    }

    private static FanOut withBounds(FanOut fanOut, Tree.Bounds bounds, Call call, VirtualTimeHost host) {
        FanOut bounded = bounds.drains() ? fanOut.drainingOnFailure() : fanOut;
        if (bounds.isOrdered()) {
            bounded = bounded.withOrderPer((Integer task) -> key(call, task, host));
        } else if (bounds.keys() != 0) {
            bounded = bounded.withLimitPer((Integer task) -> key(call, task, host), bounds.perKey());
        }
        if (bounds.percent() >= 0) {
            bounded = bounded.toleratingFraction(bounds.percent() / 100.0);
        } else if (bounds.toleratedFailures() >= 0) {
            bounded = bounded.tolerating(bounds.toleratedFailures());
        }
        return bounds.partial() ? bounded.withPartialOnDeadline() : bounded;
    }

    private static Integer key(Call call, int task, VirtualTimeHost host) {
        call.keyChecks().keyRequested(task);
        host.mayYield();
        int key = call.run().policy().bounds().keyOf(task);
        call.keyChecks().keyReturned();
        return key;
    }

    private static FanOut withAttemptPolicy(FanOut fanOut, AttemptPolicy policy, SharedLimits shared) {
        FanOut result = fanOut;
        if (policy.isRetried()) {
            result = result.withRetry(retry(policy.retry(), shared));
        }
        if (policy.isHedged()) {
            result = result.withHedge(millis(policy.hedgeMillis()));
        }
        if (policy.weight() != 0) {
            result = result.withPermits(shared.permits(policy.weight()));
        }
        return policy.rateLimited() ? result.withRate(shared.rate()) : result;
    }

    private static Retry retry(RetryPolicy policy, SharedLimits shared) {
        Retry retry = Retry.times(policy.times());
        Duration first = millis(policy.millis());
        retry = switch (policy.backoff()) {
            case NONE -> retry;
            case FIXED -> retry.backoff(first);
            case DOUBLED -> retry.backoff(first, 2);
            case JITTERED -> retry.backoff(first).jitter(HALF);
            case DECORRELATED -> retry.decorrelated(first, first.multipliedBy(SharedLimits.MAX_PAUSE_FACTOR));
        };
        retry = switch (policy.condition()) {
            case ALL -> retry;
            case ON_CHECKED -> retry.on(IOException.class);
            case UNLESS_UNCHECKED -> retry.unless(IllegalArgumentException.class);
            case ON_ERRORS -> retry.on(Throwable.class);
        };
        if (policy.onNull()) {
            retry = policy.failsOnNull() ? retry.onResult(Objects::isNull) : retry.onResult(Objects::isNull).returningLastResult();
        }
        return policy.budgeted() ? retry.within(shared.budget()) : retry;
    }

    private static Duration millis(int millis) {
        return Duration.ofMillis(millis);
    }
}
