package dev.braid.cli.cluster;

import java.util.concurrent.CancellationException;

/**
 * Rejects a job because no slot is free. This is a cancellation because the library ignores cancellations when it compares the health of
 * members. A normal reply would count as a success, so if jobs failed everywhere, busy members would look healthy and the others broken.
 */
final class MemberBusyException extends CancellationException {

    private static final long serialVersionUID = 1;

    private final boolean hadStarted;

    MemberBusyException() {
        this(false);
    }

    private MemberBusyException(boolean hadStarted) {
        this.hadStarted = hadStarted;
        // The stack trace is never read, so avoid sending it to the caller.
        setStackTrace(new StackTraceElement[0]);
    }

    /** Returns an exception that hands back a job that the member's shutdown has interrupted. */
    static MemberBusyException interrupted() {
        return new MemberBusyException(true);
    }

    ProcessReply reply() {
        return hadStarted ? new ProcessReply.Interrupted() : new ProcessReply.Busy();
    }
}
