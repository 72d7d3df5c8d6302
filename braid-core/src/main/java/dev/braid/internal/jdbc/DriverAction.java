package dev.braid.internal.jdbc;

import org.jspecify.annotations.Nullable;

/** The work of a {@link DriverCall}. The call clears the thread's interrupt status, so it tells the work what that status was. */
interface DriverAction {

    /** Whether Braid had interrupted the calling code when the call started. */
    enum InterruptStatus {
        /** Also applies in a shield, and outside tasks. */
        NONE,
        PENDING,
        CONSUMED
    }

    @Nullable Object run(InterruptStatus interrupt) throws Throwable;
}
