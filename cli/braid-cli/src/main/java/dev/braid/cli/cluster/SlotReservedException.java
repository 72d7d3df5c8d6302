package dev.braid.cli.cluster;

import java.util.concurrent.CancellationException;

/** Confirms a reservation. It is a cancellation for the same reason as {@link MemberBusyException}. */
final class SlotReservedException extends CancellationException {

    private static final long serialVersionUID = 1;

    SlotReservedException() {
        setStackTrace(new StackTraceElement[0]);
    }
}
