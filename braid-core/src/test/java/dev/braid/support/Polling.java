package dev.braid.support;

import java.util.concurrent.locks.LockSupport;

/** Supports loops that poll for the progress of another thread. */
public final class Polling {

    private static final long PAUSE_NANOS = 100_000;

    private Polling() {}

    /**
     * Releases the calling thread's carrier briefly, and preserves its interrupt status. With a single carrier, a virtual thread that spins
     * or calls {@code Thread.yield} instead can starve the thread that it is waiting for.
     */
    public static void pause() {
        boolean wasInterrupted = Thread.interrupted(); // an interrupted thread cannot park
        LockSupport.parkNanos(PAUSE_NANOS);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
