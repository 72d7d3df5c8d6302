package dev.braid;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.SafeText;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How one task ended. Made for {@code switch}:
 *
 * <pre>{@code
 * switch (outcome) {
 *     case Outcome.Success(var page, _) -> store(page);
 *     case Outcome.Failure(var exception, var attempts) -> log(exception, attempts);
 *     case Outcome.Cancelled(var cause, _, _) -> {}
 * }
 * }</pre>
 *
 * @param <R> the result
 */
public sealed interface Outcome<R extends @Nullable Object> {

    /**
     * Returns the number of attempts: 1 without a {@linkplain FanOut#withRetry retry}, 0 if the task never began. {@linkplain
     * FanOut#withHedge Hedges} are not counted.
     */
    int attempts();

    // The attempt count is the last component of each record, and the constructors without it mean one attempt. Outcomes must be records to
    // work in patterns, a record has no state outside its components, and a fourth kind of outcome would break every switch.

    /**
     * Returns the value of a success; throws otherwise. {@link Outcomes} does that for many.
     *
     * @throws RuntimeException the exception of a failure, unchanged; a {@link FanOutException} with a checked one as its cause
     * @throws Error the error of a failure, unchanged
     * @throws CancelledException if the task was cancelled, with the cause of that
     */
    default R getOrThrow() {
        return switch (this) {
            case Success<R>(var value, _) -> value;
            case Failure<R>(Error error, _) -> throw error;
            case Failure<R>(var exception, _) -> throw Exceptions.unchecked(exception);
            case Cancelled<R>(var cause, _, _) -> throw Exceptions.cancelledBy("the task was cancelled: " + SafeText.of(cause), cause);
        };
    }

    /**
     * The task returned, even if it had been cancelled by then.
     *
     * @param value the result, which may be null
     */
    record Success<R extends @Nullable Object>(R value, int attempts) implements Outcome<R> {

        /** Creates the outcome of a task that succeeded in the last of {@code attempts} attempts, which must be at least 1. */
        public Success {
            requireAttempts(attempts, 1);
        }

        /** Creates the outcome of a first attempt that succeeded. */
        public Success(R value) {
            this(value, 1);
        }
    }

    /**
     * The task threw without having been cancelled, or exceeded its own time-out.
     *
     * @param exception the exception of the task itself, unchanged; a {@link TaskTimeoutException} for a time-out; a {@link
     *     FanOutException} around an {@link InterruptedException} that Braid did not cause. After retries, the exception of the last
     *     attempt, in which those of earlier attempts are suppressed
     */
    record Failure<R extends @Nullable Object>(Throwable exception, int attempts) implements Outcome<R> {

        /** Creates the outcome of a task that failed in all of {@code attempts} attempts, which must be at least 1. */
        public Failure {
            requireAttempts(attempts, 1);
        }

        /** Creates the outcome of a single attempt that failed. */
        public Failure(Throwable exception) {
            this(exception, 1);
        }
    }

    /**
     * The task was cancelled and ended without a result. This is no error of the task.
     *
     * @param cause why it was cancelled
     * @param thrown the exception with which it ended, if it had started
     */
    record Cancelled<R extends @Nullable Object>(Throwable cause, Optional<Throwable> thrown, int attempts)
            implements Outcome<R> {

        /** Creates the outcome of a task that was cancelled in the last of {@code attempts} attempts, or before any if that is 0. */
        public Cancelled {
            requireAttempts(attempts, 0);
        }

        /** Creates the outcome of a task that was cancelled in its first attempt or, if {@code thrown} is empty, before that. */
        public Cancelled(Throwable cause, Optional<Throwable> thrown) {
            this(cause, Objects.requireNonNull(thrown, "thrown"), thrown.isPresent() ? 1 : 0);
        }
    }

    private static void requireAttempts(int attempts, int least) {
        if (attempts < least) {
            throw new IllegalArgumentException("Outcome: " + attempts + " attempts; there must be at least " + least);
        }
    }
}
