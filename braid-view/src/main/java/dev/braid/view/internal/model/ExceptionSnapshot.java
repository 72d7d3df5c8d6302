package dev.braid.view.internal.model;

import dev.braid.RetriesExhaustedException;
import java.io.PrintWriter;
import java.util.IdentityHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A copy of an exception's message, causes and suppressed exceptions. Views run under a lock that unrelated calls share, so they must not
 * call user code such as {@code getMessage}, {@code toString} or {@code getCause}. The thread that reports the exception calls those
 * methods instead. Only the stack frames are read lazily, because reading them is slow and few stack traces are shown.
 */
@SuppressWarnings({"serial", "OverrideThrowableToString"}) // never serialized, and toString must match the original
final class ExceptionSnapshot extends Throwable {

    /** Limits the snapshot's size, because a {@code getCause} that creates a new exception on each call forms an infinite chain. */
    private static final int MAX_COPIES = 200;

    private final Throwable original;
    private final String text;

    /** The copies of the outermost exception and of all exceptions within it. */
    private final IdentityHashMap<Throwable, ExceptionSnapshot> copies;

    private ExceptionSnapshot(Throwable original, IdentityHashMap<Throwable, ExceptionSnapshot> copies) {
        super(orNull(original::getMessage));
        String printed = orNull(original::toString);
        this.original = original;
        this.text = printed == null ? original.getClass().getName() : printed;
        this.copies = copies;
    }

    /** Returns a snapshot, or {@code thrown} itself if it implements {@link FailureDetails} and therefore runs no user code. */
    static Throwable of(Throwable thrown) {
        return thrown instanceof FailureDetails ? thrown : copy(thrown, new IdentityHashMap<>(2));
    }

    Throwable original() {
        return original;
    }

    @Override
    public String toString() {
        return text;
    }

    @Override
    public void printStackTrace(PrintWriter out) {
        copies.forEach((source, copy) -> copy.setStackTrace(source.getStackTrace()));
        super.printStackTrace(out);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }

    private static ExceptionSnapshot copy(Throwable thrown, IdentityHashMap<Throwable, ExceptionSnapshot> copies) {
        ExceptionSnapshot known = copies.get(thrown);
        if (known != null) {
            return known;
        }
        var copy = new ExceptionSnapshot(withoutResult(thrown), copies);
        copies.put(copy.original, copy);
        Throwable cause = orNull(thrown::getCause);
        if (cause != null && cause != thrown && copies.size() < MAX_COPIES) {
            copy.initCause(copy(cause, copies));
        }
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (copies.size() < MAX_COPIES) {
                copy.addSuppressed(copy(suppressed, copies));
            }
        }
        return copy;
    }

    /** Strips any rejected result from the exception. Results can be large, and a view holds many snapshots until it writes them. */
    private static Throwable withoutResult(Throwable thrown) {
        if (!(thrown instanceof RetriesExhaustedException exhausted)) {
            return thrown;
        }
        var bare = new RetriesExhaustedException(String.valueOf(exhausted.getMessage()), null, exhausted.attempts());
        bare.setStackTrace(exhausted.getStackTrace());
        return bare;
    }

    private static <T> @Nullable T orNull(Supplier<@Nullable T> method) {
        try {
            return method.get();
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            return null;
        }
    }
}
