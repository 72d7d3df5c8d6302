package dev.braid.cli.cluster;

import java.util.concurrent.CancellationException;

/**
 * Rejects a job because no slot is free. This is a cancellation because the library ignores cancellations when it compares the health of
 * members. A normal reply would count as a success, so if jobs failed everywhere, busy members would look healthy and the others broken.
 */
final class MemberBusyException extends CancellationException {

    private static final long serialVersionUID = 1;

    MemberBusyException() {
        // The stack trace is never read, so avoid sending it to the caller.
        setStackTrace(new StackTraceElement[0]);
    }
}
