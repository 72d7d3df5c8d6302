package dev.braid;

import dev.braid.internal.context.FailureNote;
import dev.braid.internal.context.Failures;
import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;

/**
 * Thrown by {@link Outcomes#getOrThrow} if one or more tasks failed. The message gives the number of failures and lists the first few. Up
 * to 16 failures are attached as {@linkplain Throwable#getSuppressed() suppressed} exceptions, so that their stack traces appear in logs.
 * Use {@link #failures()} to get all of them.
 */
public final class TasksFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ArrayList<Throwable> failures;

    TasksFailedException(String message, List<Throwable> failures) {
        super(message);
        this.failures = new ArrayList<>(failures);
        Failures.suppress(this, failures);
        FailureNote.keepOneHint(this);
    }

    /** Returns the exceptions of all failed tasks, in input order. */
    public List<Throwable> failures() {
        return List.copyOf(failures);
    }

    @Serial
    private Object writeReplace() {
        return Portable.replace(this);
    }
}
