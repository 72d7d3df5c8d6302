package dev.braid.cli.process;

import java.util.concurrent.locks.LockSupport;

/**
 * Wakes the thread that created it and records the wake-up. {@link LockSupport#unpark} alone would not do: its permit may be used up when
 * the thread parks elsewhere, as while it waits for a slow reader of the output.
 */
final class Waker implements Runnable {

    private final Thread thread = Thread.currentThread();

    /** Set by any thread that wakes; cleared by the woken thread before it looks for work. */
    private volatile boolean isWoken;

    @Override
    public void run() {
        isWoken = true;
        LockSupport.unpark(thread);
    }

    /** Waits until it is woken, unless it was woken since the last call. May return early, after {@code nanos} or spuriously. */
    void await(long nanos) {
        if (!isWoken) {
            LockSupport.parkNanos(this, nanos);
        }
        isWoken = false;
    }
}
