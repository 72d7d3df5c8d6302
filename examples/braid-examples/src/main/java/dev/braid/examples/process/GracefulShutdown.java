package dev.braid.examples.process;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Drains or cancels a program's work on SIGTERM or Ctrl-C, and delays the JVM's exit until the work has cleaned up. */
public final class GracefulShutdown {

    private GracefulShutdown() {}

    /** Like {@link #drain}, but cancels the work immediately. */
    public static <X extends Exception> void run(Duration maxWait, TaskRunnable<X> work) throws X, InterruptedException {
        drain(Duration.ZERO, maxWait, work);
    }

    /**
     * Runs {@code work} in a context that a shutdown hook drains and then cancels. Call this method once, because the hook stays
     * registered.
     *
     * <p>The hook waits for the work rather than for the calling thread, which never finishes if it calls {@link System#exit}.
     *
     * @param grace how long the running tasks may take to finish
     * @param maxWait how long the hook waits after the cancellation; without a limit, {@code System.exit} inside the work would deadlock
     */
    public static <X extends Exception> void drain(Duration grace, Duration maxWait, TaskRunnable<X> work) throws X, InterruptedException {
        CancellableContext session = Context.current().withCancel();
        var finished = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Context.runUnchecked(() -> {
            if (grace.isPositive()) {
                session.drain();
                finished.await(grace.toMillis(), MILLISECONDS);
            }
            session.cancel();
            finished.await(maxWait.toMillis(), MILLISECONDS);
        })));
        try {
            session.run(work);
        } finally {
            finished.countDown();
        }
    }
}
