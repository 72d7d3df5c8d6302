package dev.braid.test.cluster;

import dev.braid.Context;
import dev.braid.test.VirtualTime;
import java.time.Duration;

/** Starts threads that run in virtual time, concurrently with the test. */
final class BackgroundThread {

    private BackgroundThread() {}

    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    /** Starts a thread that runs {@code action}. Any exception is rethrown on that thread as an {@link AssertionError}. */
    static Thread start(Action action) {
        Thread thread = VirtualTime.threads().newThread(() -> {
            try {
                action.run();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        thread.start();
        return thread;
    }

    /** Starts a thread that sleeps for {@code pause} and then runs {@code action}. */
    static Thread startAfter(Duration pause, Action action) {
        return start(() -> {
            Context.sleep(pause);
            action.run();
        });
    }
}
