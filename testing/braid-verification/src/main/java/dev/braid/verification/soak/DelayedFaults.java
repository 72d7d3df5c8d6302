package dev.braid.verification.soak;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Cancels and interrupts runs from outside, after the delays that their shapes ask for. */
final class DelayedFaults implements AutoCloseable {

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("faults").factory());

    /** Runs {@code action} after {@code millis}; never if that is 0 or less. */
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
