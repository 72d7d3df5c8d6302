package dev.braid.internal.context;

import dev.braid.CancelledException;
import java.util.stream.Stream;

/** Marks the cause with which the JVM's shutdown drains a block, so that the runs around the block can recognize it. */
public final class ShutdownNote extends ExceptionNote {

    private static final long serialVersionUID = 1;

    private ShutdownNote() {
        super("the work was started by Context.drainingOnShutdown");
    }

    public static CancelledException newCause(String message) {
        var cause = new CancelledException(message);
        cause.addSuppressed(new ShutdownNote());
        return cause;
    }

    /** Returns whether {@code thrown} reports that the shutdown has stopped a block. */
    public static boolean isReportedBy(Throwable thrown) {
        return thrown instanceof CancelledException
                && thrown.getCause() instanceof CancelledException cause
                && Stream.of(cause.getSuppressed()).anyMatch(ShutdownNote.class::isInstance);
    }
}
