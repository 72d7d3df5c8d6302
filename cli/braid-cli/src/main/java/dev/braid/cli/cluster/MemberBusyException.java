package dev.braid.cli.cluster;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a job because no slot is free. This is a cancellation because the library ignores cancellations when it compares the health of
 * members. A normal reply would count as a success, so if jobs failed everywhere, busy members would look healthy and the others broken.
 */
final class MemberBusyException extends CancellationException {

    private static final long serialVersionUID = 1;

    /** Marks a job that had started. A separate exception class would not work, because older callers could not deserialize it. */
    private static final String INTERRUPTED = "the job was interrupted";

    MemberBusyException() {
        this(null);
    }

    private MemberBusyException(@Nullable String message) {
        super(message);
        // The stack trace is never read, so avoid sending it to the caller.
        setStackTrace(new StackTraceElement[0]);
    }

    /** Returns an exception that hands back a job that the member's shutdown has interrupted. */
    static MemberBusyException interrupted() {
        return new MemberBusyException(INTERRUPTED);
    }

    ProcessReply reply() {
        return INTERRUPTED.equals(getMessage()) ? new ProcessReply.Interrupted() : new ProcessReply.Busy();
    }
}
