package dev.braid.internal.attempt;

import dev.braid.Outcome;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ExceptionNote;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.text.Durations;
import dev.braid.internal.text.ResultText;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides, after each attempt of one task or block, whether and when to retry. Subclasses run the attempts and the waits, and extend the
 * other steps. A loop is created only once the first attempt needs a decision, because most attempts do not. Not thread-safe.
 */
abstract class RetryLoop {

    /** Describes a task in its backoff. */
    static final String WAITING = "waiting to retry";

    final RetryRule rule;

    /** The exceptions of the rejected attempts, up to the number that can be suppressed. */
    final List<Throwable> earlier = new ArrayList<>(0);

    RetryLoop(RetryRule rule) {
        this.rule = rule;
    }

    /** Returns the final result, or throws the final failure with the earlier ones suppressed. */
    final @Nullable Object continueAfter(Outcome<@Nullable Object> first) throws Exception {
        long pause = 0;
        for (Outcome<@Nullable Object> attempt = first; ; attempt = retry(attempt.attempts() + 1, pause)) {
            if (mustStop() || attempt.attempts() > rule.times()) {
                return needsVerdict(attempt) && isRejected(attempt) ? giveUp(attempt, null) : accept(attempt);
            }
            if (!isRejected(attempt)) {
                return accept(attempt);
            }
            if (attempt instanceof Outcome.Failure(var exception, _) && earlier.size() < Failures.MAX_SUPPRESSED) {
                earlier.add(exception);
            }
            pause = pauseAfter(attempt, pause);
            String refusal = refusal(attempt, pause);
            if (refusal != null) {
                return giveUp(attempt, refusal);
            }
            announceRetry(attempt, Duration.ofNanos(pause));
        }
    }

    /** Returns the context whose deadline limits the retries. */
    abstract ContextNode context();

    /** Names the retried code in log messages. */
    abstract String label();

    /** Waits for {@code pause} nanoseconds, and then runs the attempt with the given number. Throws if the wait is aborted. */
    abstract Outcome<@Nullable Object> retry(int number, long pause) throws Exception;

    /** Returns whether the latest attempt is final although retries are left. */
    boolean mustStop() {
        return false;
    }

    /** Returns whether the rule must judge an attempt that cannot be retried. A predicate may consume the result, so it is avoided. */
    boolean needsVerdict(Outcome<@Nullable Object> last) {
        return rule.testsResults() && last instanceof Outcome.Success<?> && !rule.returnsLastResult();
    }

    boolean isRejected(Outcome<@Nullable Object> attempt) {
        return evaluate(() -> rule.isRetried(attempt), attempt);
    }

    private long pauseAfter(Outcome<@Nullable Object> attempt, long previous) {
        return evaluate(() -> rule.pauseNanos(attempt, previous, context().host().random()), attempt);
    }

    /** Returns the rule's decision about {@code attempt}. An exception from a user's function suppresses the failures so far. */
    <A> A evaluate(Supplier<A> decision, Outcome<@Nullable Object> attempt) {
        try {
            return decision.get();
        } catch (Throwable thrown) {
            if (attempt instanceof Outcome.Failure(var exception, _)) {
                Failures.suppress(thrown, List.of(exception));
            }
            Failures.suppress(thrown, earlier);
            throw thrown;
        }
    }

    /** Returns the reason not to retry, or null if the retry is allowed. An allowed retry is charged to the budget. */
    @Nullable String refusal(Outcome<?> attempt, long pause) throws InterruptedException {
        if (attempt instanceof Outcome.Failure(var exception, _) && UncertainWrite.isNotedIn(exception)) {
            return UncertainWrite.REFUSAL;
        }
        if (pause > 0 && outlastsDeadline(pause)) {
            return "a wait of " + Durations.text(pause) + " would outlast the deadline";
        }
        return rule.budget() != null && !rule.budget().withdraw() ? "the retry budget is exhausted" : null;
    }

    final boolean outlastsDeadline(long pause) {
        long deadline = context().deadlineNanos();
        return deadline != ContextNode.NO_DEADLINE && deadline - context().host().nanoTime() <= pause;
    }

    /** Called before the backoff. */
    void announceRetry(Outcome<@Nullable Object> attempt, Duration pause) {
        for (Retry.Listener listener : rule.listeners()) {
            try {
                runListener(() -> listener.onRetry(attempt.attempts(), attempt, pause));
            } catch (Throwable thrown) {
                BraidLog.log(Level.WARNING, "a retry listener of " + label() + " failed", thrown);
            }
        }
    }

    void runListener(Runnable notification) throws Exception {
        notification.run();
    }

    /** Finishes with an outcome that the rule has not rejected. */
    @Nullable Object accept(Outcome<@Nullable Object> last) throws Exception {
        return result(last);
    }

    /**
     * Finishes with an outcome that the rule rejects. {@code refusal} is the reason for not retrying, or null if no retries are left or
     * the loop {@linkplain #mustStop must stop}.
     */
    @Nullable Object giveUp(Outcome<@Nullable Object> last, @Nullable String refusal) throws Exception {
        if (!(last instanceof Outcome.Success<?> rejected)) {
            earlier.add(new NoRetry("not retried after attempt " + last.attempts() + ": " + refusal));
        } else if (!rule.returnsLastResult()) {
            throw exhausted(rejected, refusal);
        }
        return result(last);
    }

    final RetriesExhaustedException exhausted(Outcome.Success<?> last, @Nullable String refusal) {
        String after = " after " + last.attempts() + (last.attempts() == 1 ? " attempt" : " attempts");
        String why = refusal == null ? "retries exhausted" + after : "gave up" + after + " because " + refusal;
        var exhausted = new RetriesExhaustedException(why + ": " + ResultText.of(last.value()), last.value(), last.attempts());
        Failures.suppress(exhausted, earlier);
        return exhausted;
    }

    /** Returns the last attempt's result, or throws its failure with the earlier failures suppressed. */
    private @Nullable Object result(Outcome<@Nullable Object> last) throws Exception {
        if (last instanceof Outcome.Failure(var exception, _)) {
            Failures.suppress(exception, earlier);
            throw Exceptions.<Exception>sneakyThrow(exception);
        }
        if (!earlier.isEmpty()) { // Log any errors that timed-out attempts threw, because nothing else reports them.
            Failures.logErrors(label(), earlier.stream().filter(TaskTimeoutException.class::isInstance).toList(), null);
        }
        return ((Outcome.Success<@Nullable Object>) last).value();
    }

    /** A suppressed exception that explains why a failure was not retried. */
    private static final class NoRetry extends ExceptionNote {

        private static final long serialVersionUID = 1;

        NoRetry(String message) {
            super(message);
        }
    }
}
