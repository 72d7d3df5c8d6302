package dev.braid.internal.context;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOutException;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ExceptionAccess.DeadlineAccess;
import dev.braid.internal.text.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Creates Braid's cancellation causes and exceptions, and wraps or rethrows exceptions from user code. */
public final class Exceptions {

    private Exceptions() {}

    // Cancellation

    /** Creates the exception to throw in code whose context was cancelled with {@code cause}. */
    public static CancelledException cancelledBy(String message, Throwable cause) {
        var cancelled = new CancelledException(message);
        cancelled.initCause(cause);
        return cancelled;
    }

    /**
     * Creates a cancellation cause with the message {@code subject + reason}. If the heap is full, returns the {@link OutOfMemoryError}
     * instead, so that cancellation can still proceed.
     */
    public static Throwable cancelled(String subject, String reason) {
        try {
            return new CancelledException(subject + reason);
        } catch (OutOfMemoryError full) {
            return full;
        }
    }

    // Deadlines. All exceptions for the same deadline share an identifying token. These exceptions include the cancellation causes of the
    // context that owns the deadline and of its descendants. They also include the copies that are made when a cause is thrown.

    private static final class DeadlineToken {

        /** The note that copies get, or null; written by a cancelled task before it finishes. */
        volatile @Nullable ExceptionNote note;
    }

    /** Creates the cause with which a context is cancelled when its own deadline passes. */
    public static DeadlineExceededException deadlineExceeded(DeadlineProgress progress) {
        return ExceptionAccess.DEADLINE_EXCEEDED.get().create(progress, new DeadlineToken());
    }

    /** Like {@link #deadlineExceeded(DeadlineProgress)}, for a context without tasks. */
    public static DeadlineExceededException deadlineExceeded(String message) {
        return deadlineExceeded(new DeadlineProgress(DeferredMessage.of(message), 0, List.of(), OptionalLong.empty()));
    }

    /** Creates an exception for the same deadline as {@code other}, with the progress of another run. */
    public static DeadlineExceededException aboutSameDeadline(DeadlineExceededException other, DeadlineProgress progress) {
        DeadlineAccess access = ExceptionAccess.DEADLINE_EXCEEDED.get();
        return access.create(progress, access.deadlineOf(other));
    }

    /** Returns a copy of {@code cause} for the calling thread to throw, with that thread's stack trace. */
    public static DeadlineExceededException copyOf(DeadlineExceededException cause) {
        DeadlineAccess access = ExceptionAccess.DEADLINE_EXCEEDED.get();
        DeadlineExceededException copy = access.copyOf(cause);
        ExceptionNote note = access.deadlineOf(cause) instanceof DeadlineToken token ? token.note : null;
        if (note != null) {
            copy.addSuppressed(note);
        }
        return copy;
    }

    /** Adds {@code note} to all exceptions about the same deadline as {@code cause} that are {@linkplain #copyOf thrown} from now on. */
    public static void addToCopies(DeadlineExceededException cause, ExceptionNote note) {
        if (ExceptionAccess.DEADLINE_EXCEEDED.get().deadlineOf(cause) instanceof DeadlineToken token) {
            token.note = note;
        }
    }

    static boolean areAboutSameDeadline(DeadlineExceededException one, DeadlineExceededException other) {
        DeadlineAccess access = ExceptionAccess.DEADLINE_EXCEEDED.get();
        return access.deadlineOf(one) == access.deadlineOf(other);
    }

    /** Creates the failure of a task that has exceeded its own timeout. */
    public static TaskTimeoutException taskTimeout(DeferredMessage message, Duration timeout) {
        return ExceptionAccess.TASK_TIMEOUT.get().create(message, timeout);
    }

    public static TaskTimeoutException taskTimeout(String message, Duration timeout) {
        return taskTimeout(DeferredMessage.of(message), timeout);
    }

    /**
     * Records the exception that an overdue attempt threw before being cancelled. If that exception is a nested call's timeout with its own
     * original failure, the nested original failure is recorded instead.
     */
    public static void setOriginalFailure(TaskTimeoutException timeout, Throwable failure) {
        ExceptionAccess.TASK_TIMEOUT.get().setOriginalFailure(timeout, Objects.requireNonNullElse(originalFailureOf(failure), failure));
    }

    /** Returns the {@linkplain #setOriginalFailure original failure} if {@code thrown} is a timeout that has one; otherwise null. */
    public static @Nullable Throwable originalFailureOf(Throwable thrown) {
        return thrown instanceof TaskTimeoutException timeout ? ExceptionAccess.TASK_TIMEOUT.get().originalFailureOf(timeout) : null;
    }

    /** Returns the deferred message of a deadline or a task timeout; null for anything else. */
    public static @Nullable DeferredMessage deferredMessageOf(@Nullable Throwable thrown) {
        if (thrown instanceof DeadlineExceededException exceeded) {
            return ExceptionAccess.DEADLINE_EXCEEDED.get().messageOf(exceeded);
        }
        return thrown instanceof TaskTimeoutException timeout ? ExceptionAccess.TASK_TIMEOUT.get().messageOf(timeout) : null;
    }

    /** Returns whether two exceptions have the same message. If they share a deferred message, the message is not formatted. */
    public static boolean haveSameMessage(Throwable one, Throwable other) {
        DeferredMessage deferred = deferredMessageOf(one);
        return (deferred != null && deferred == deferredMessageOf(other)) || Objects.equals(one.getMessage(), other.getMessage());
    }

    /** Gives {@code copy} the stack trace, cause and suppressed exceptions of {@code original}, and returns {@code copy}. */
    public static Throwable withDetailsOf(Throwable original, Throwable copy) {
        copy.setStackTrace(original.getStackTrace());
        if (original.getCause() != null) {
            copy.initCause(original.getCause());
        }
        for (Throwable suppressed : original.getSuppressed()) {
            copy.addSuppressed(suppressed);
        }
        return copy;
    }

    // Wrappers for exceptions that must not be thrown directly

    public static FanOutException fanOutException(String message, Throwable cause) {
        return ExceptionAccess.FAN_OUT.get().apply(message, cause);
    }

    /**
     * Wraps an {@link InterruptedException} that Braid did not cause, so that the exception is not mistaken for an interrupt of the caller.
     */
    public static FanOutException foreignInterrupt(String subject, Throwable interrupt) {
        return fanOutException(subject + " threw an InterruptedException although Braid did not interrupt it", interrupt);
    }

    /** Returns the exception itself if it is unchecked; otherwise an unchecked wrapper. */
    public static RuntimeException unchecked(Throwable thrown) {
        return thrown instanceof RuntimeException unchecked
                ? unchecked
                : fanOutException(SafeText.of(thrown), thrown);
    }

    /**
     * Throws the exception unchanged, even if it is checked. This method never returns. The return type only lets callers write
     * {@code throw sneakyThrow(e)}.
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <X extends Throwable> X sneakyThrow(Throwable thrown) throws X {
        throw (X) thrown;
    }
}
