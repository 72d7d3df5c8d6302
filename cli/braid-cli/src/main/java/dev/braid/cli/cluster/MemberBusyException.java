package dev.braid.cli.cluster;

import java.util.concurrent.CancellationException;

/**
 * Declines a job for lack of a slot. The library ignores cancellations when it compares members. A returned reply would count as a success,
 * so with jobs that fail everywhere, full members would look healthy and the others broken.
 */
final class MemberBusyException extends CancellationException {

    private static final long serialVersionUID = 1;

    MemberBusyException() {
        setStackTrace(new StackTraceElement[0]); // nobody reads it, so it is not worth sending
    }
}
