package dev.braid.examples.gobyexample;

import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a call on a background thread while the test continues. */
final class BackgroundCall<R> {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final FutureTask<R> task;
    private final Thread thread;

    private BackgroundCall(FutureTask<R> task) {
        this.task = task;
        this.thread = Thread.startVirtualThread(task);
    }

    static <R> BackgroundCall<R> start(TaskCallable<R, Exception> call) {
        return new BackgroundCall<>(new FutureTask<>(call::call));
    }

    static BackgroundCall<Boolean> startRun(TaskRunnable<Exception> block) {
        return start(() -> {
            block.run();
            return true;
        });
    }

    /** Waits until the background thread blocks. */
    BackgroundCall<R> awaitWaiting() {
        long start = System.nanoTime();
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            if (task.isDone() || System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new AssertionError("the call did not block: " + task);
            }
            Thread.yield();
        }
        return this;
    }

    boolean isDone() {
        return task.isDone();
    }

    void interrupt() {
        thread.interrupt();
    }

    /** Waits for the call to finish, then returns its result or throws its exception. */
    R join() throws Exception {
        try {
            return task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new AssertionError("the call did not finish in time", e);
        }
    }
}
