package dev.braid.verification.soak;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Cancels runs and interrupts their callers from another thread, after the delays specified in each run's {@link Shape}. */
final class DelayedFaults implements AutoCloseable {

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("faults").factory());

    /** Runs {@code action} after {@code millis} milliseconds. Does nothing if {@code millis} is zero or negative. */
    void schedule(int millis, Runnable action) {
        if (millis > 0) {
            var _ = timer.schedule(action, millis, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
