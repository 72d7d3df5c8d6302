package dev.braid.internal.jdbc;

import org.jspecify.annotations.Nullable;

/**
 * The work that a {@link DriverCall} performs. The call clears the thread's interrupt status, and therefore passes the original status to
 * the action.
 */
interface DriverAction {

    /** Whether Braid had interrupted the calling code when the call started. */
    enum InterruptStatus {
        /** Not interrupted. Always the status inside a shield and outside tasks. */
        NONE,
        PENDING,
        CONSUMED
    }

    @Nullable Object run(InterruptStatus interrupt) throws Throwable;
}
