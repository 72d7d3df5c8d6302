package dev.braid.support;

import java.util.concurrent.locks.LockSupport;

/** Supports loops that poll for the progress of another thread. */
public final class Polling {

    private static final long PAUSE_NANOS = 100_000;

    private Polling() {}

    /**
     * Briefly releases the calling thread's carrier, and preserves the thread's interrupt status. Spinning or calling {@code Thread.yield}
     * is not enough: with a single carrier, the polling virtual thread could starve the thread that needs to make progress.
     */
    public static void pause() {
        boolean wasInterrupted = Thread.interrupted(); // an interrupted thread cannot park
        LockSupport.parkNanos(PAUSE_NANOS);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
