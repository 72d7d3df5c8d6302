package dev.braid.test.cluster;

import dev.braid.Context;
import dev.braid.internal.host.Host;
import dev.braid.test.VirtualTime;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;

/** Starts threads that run in virtual time, concurrently with the test. */
final class BackgroundThread {

    private BackgroundThread() {}

    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    /** Starts a thread that runs {@code action}. If the action throws, the test fails. */
    static Thread start(Action action) {
        var host = (VirtualTimeHost) Host.ofCaller();
        Thread thread = VirtualTime.threads().newThread(() -> {
            try {
                action.run();
            } catch (Throwable t) {
                host.uncaught().add(t); // the kit would only print an exception that escapes this thread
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
