package dev.braid.channel;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs one call concurrently with the test thread, and records the call's result or exception. */
final class TestThread<R> {

    /** A thread that has not parked or finished within this time is considered hung. */
    private static final long TIMEOUT_NANOS = MINUTES.toNanos(5);

    private final Thread thread;
    private @Nullable R result;
    private @Nullable Throwable thrown;
    private boolean interruptedAtEnd;

    private TestThread(ThreadKind kind, Callable<? extends R> body) {
        thread = kind.unstarted(() -> {
            try {
                result = body.call();
            } catch (Throwable t) {
                thrown = t;
            }
            interruptedAtEnd = Thread.currentThread().isInterrupted();
        });
    }

    /** A call without a result. */
    @FunctionalInterface
    interface Body {
        void run() throws Exception;
    }

    static <R> TestThread<R> call(ThreadKind kind, Callable<? extends R> body) {
        var testThread = new TestThread<R>(kind, body);
        testThread.thread.start();
        return testThread;
    }

    static TestThread<Boolean> run(ThreadKind kind, Body body) {
        return call(kind, () -> {
            body.run();
            return true;
        });
    }

    /** Waits until the thread is parked, and returns {@code this}. */
    TestThread<R> awaitParked() {
        long start = System.nanoTime();
        while (!isParked()) {
            if (!thread.isAlive() || System.nanoTime() - start > TIMEOUT_NANOS) {
                throw new AssertionError("the thread did not park; state " + thread.getState() + ", result " + result, thrown);
            }
            Thread.yield();
        }
        return this;
    }

    private boolean isParked() {
        return isWaiting() || thread.getState() == Thread.State.TIMED_WAITING;
    }

    /** Whether the thread is parked without a timeout. */
    boolean isWaiting() {
        return thread.getState() == Thread.State.WAITING;
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    void interrupt() {
        thread.interrupt();
    }

    /** Waits for the thread and returns the call's result; fails the test if the call threw. */
    R result() {
        join();
        if (thrown != null || result == null) {
            throw new AssertionError("the call returned " + result + " and threw " + thrown, thrown);
        }
        return result;
    }

    /** Waits for the thread and returns the exception that the call threw; fails the test if there is none. */
    Throwable thrown() {
        join();
        if (thrown == null) {
            throw new AssertionError("the call threw nothing and returned " + result);
        }
        return thrown;
    }

    /** Waits for the thread and returns whether the call returned normally. */
    boolean returned() {
        join();
        return thrown == null;
    }

    /** Waits for the thread and returns whether its interrupt flag was set after the call. */
    boolean wasInterrupted() {
        join();
        return interruptedAtEnd;
    }

    void join() {
        joinAll(List.of(this));
    }

    /** Waits for all threads. On timeout, fails the test with the stack traces of the threads that are still running. */
    static void joinAll(Collection<? extends TestThread<?>> all) {
        long start = System.nanoTime();
        for (TestThread<?> each : all) {
            boolean ended;
            try {
                ended = each.thread.join(Duration.ofNanos(Math.max(1, TIMEOUT_NANOS - (System.nanoTime() - start))));
            } catch (InterruptedException e) {
                throw new AssertionError("the test was interrupted", e);
            }
            if (!ended) {
                throw new AssertionError("threads hang:\n"
                        + all.stream().filter(TestThread::isAlive).map(TestThread::stack).collect(Collectors.joining("\n")));
            }
        }
    }

    private String stack() {
        return thread + " " + thread.getState() + Arrays.stream(thread.getStackTrace())
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
    }
}
