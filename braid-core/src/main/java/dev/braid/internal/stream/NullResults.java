package dev.braid.internal.stream;

import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.plan.AttemptOptions;
import dev.braid.internal.text.SafeText;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a null result means in a parallel stage. Null cannot be an element, so it fails the attempt, unless {@link Retry#onResult}
 * asks to retry it. That failure is retried like any other, because pollers rely on it, but it is logged, because it also repeats writes.
 *
 * @param stage the stage's name in messages; null for a sink, whose tasks all return null
 * @param function the user's function
 */
public record NullResults(@Nullable String stage, Object function, @Nullable Retry retry) {

    /** Adapts the stage's retry rule, which receives null only if {@link #checkAttempt} has already asked its predicate. */
    AttemptOptions adapt(AttemptOptions attempts) {
        if (retry == null) {
            return attempts;
        }
        Predicate<@Nullable Object> predicate = predicate();
        Retry adapted = predicate == null ? retry : retry.onResult(result -> stage != null && (result == null || predicate.test(result)));
        return attempts.withRetry(stage == null ? adapted : adapted.onRetry((_, outcome, _) -> warnIfNull(outcome)));
    }

    /** Returns the result of an attempt, or fails the attempt. */
    public Object checkAttempt(Object result) {
        return result == null && stage != null && isPolling() ? result : checkTask(result);
    }

    /** Returns the result of a task's last attempt, or fails the task. */
    Object checkTask(Object result) {
        if (result == null && stage != null) {
            throw new NullPointerException(message());
        }
        return result;
    }

    private boolean isPolling() {
        Predicate<@Nullable Object> predicate = predicate();
        try {
            return predicate != null && predicate.test(null);
        } catch (RuntimeException _) {
            return false; // a predicate such as response -> response.status() == 503 does not expect null
        }
    }

    private @Nullable Predicate<@Nullable Object> predicate() {
        return retry == null ? null : AttemptAccess.RETRY.get().apply(retry).results();
    }

    private void warnIfNull(Outcome<?> retried) {
        if (retried instanceof Outcome.Failure<?>(NullPointerException failure, _) && message().equals(SafeText.message(failure))) {
            BraidLog.warnOnce(function, "a parallel stage is retrying a call because it returned null, which repeats its side effects;"
                    + " use forEach(policy, consumer) for a void method, or add Retry.onResult(Objects::isNull) to poll", failure);
        }
    }

    private String message() {
        return stage + ": the function returned null for an element; return a non-null value, and use filter or flatMap to skip elements,"
                + " or forEach(policy, consumer) to call a void method";
    }
}
