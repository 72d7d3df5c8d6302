package dev.braid.cli.process;

import java.util.concurrent.locks.LockSupport;

/**
 * Wakes the thread that created it, and records the wakeup in a flag. {@link LockSupport#unpark} alone is not enough, because the thread
 * may consume the permit by parking elsewhere, for example while it waits for a slow reader.
 */
final class Waker implements Runnable {

    static final long FOREVER = Long.MAX_VALUE;

    private final Thread thread = Thread.currentThread();

    /** Set by the waking thread, and cleared by the woken thread before it looks for work. */
    private volatile boolean isWoken;

    @Override
    public void run() {
        isWoken = true;
        LockSupport.unpark(thread);
    }

    /** Waits up to {@code nanos} for a wakeup, unless one has arrived since the last call. May return spuriously. */
    void await(long nanos) {
        if (!isWoken) {
            park(nanos);
        }
        isWoken = false;
    }

    private void park(long nanos) {
        if (nanos == FOREVER) {
            LockSupport.park(this); // a virtual thread's timed wait would wake the JDK's timer thread
        } else {
            LockSupport.parkNanos(this, nanos);
        }
    }
}
