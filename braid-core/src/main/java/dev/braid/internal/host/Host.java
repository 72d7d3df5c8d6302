package dev.braid.internal.host;

import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * Provides a run's clocks, timers and threads. Every timed wait and every thread start goes through a host. Every
 * nondeterministic choice in the core must go through the host too; otherwise a test's seed does not control that choice.
 *
 * <p>Users' tests run on the same virtual-time host as Braid's own. To allow that, this package is exported to {@code dev.braid.test},
 * which binds its host to {@link #CURRENT}. The alternatives are worse: registering an accessor would require static mutable state, and a
 * public setter would be another API to maintain.
 */
public interface Host extends Executor {

    /** A test's replacement for the real host, used by code outside any context. Only tests bind this value. */
    ScopedValue<Host> CURRENT = ScopedValue.newInstance();

    /** The name of an unnamed run. */
    String DEFAULT_NAME = "fan-out";

    /** The body of a run's thread. */
    interface TaskThread extends Runnable {

        /** Returns whether there is a task that the thread could start now. */
        boolean hasTask();
    }

    /** The park blocker that a run's thread uses while waiting for a task. Leak and deadlock reports omit such threads. */
    interface IdleWait {}

    /** Returns the host on which the calling code runs. */
    static Host ofCaller() {
        return Cancellation.CALLER.isBound() ? Cancellation.CALLER.get().host() : CURRENT.orElse(SystemHost.INSTANCE);
    }

    /** Returns the current time for measuring durations, in nanoseconds from an arbitrary origin. */
    long nanoTime();

    /** Returns the wall-clock time, for deadlines that are given as an instant. */
    Instant now();

    /**
     * Schedules {@code action} to run after {@code delayNanos}, and returns without blocking. The action must not block. The delay is in
     * real time, unless the host runs only one thread at a time.
     */
    Timer schedule(long delayNanos, Runnable action);

    /**
     * Returns a thread-safe factory of unstarted threads that inherit no thread-locals.
     *
     * @param name the threads' initial name, or its prefix; empty for threads that belong to no run in particular
     */
    ThreadFactory threads(String name);

    /**
     * Returns whether an idle worker thread may park until another task arrives. False for test hosts that run workers on the caller's
     * thread.
     */
    default boolean allowsIdleThreads() {
        return true;
    }

    /** Keeps the JVM from exiting until the returned action has run, which must happen at most once. Test hosts do nothing. */
    default Runnable keepJvmAlive() {
        return () -> {};
    }

    /** Returns a random generator for the calling thread. The caller must not retain it. */
    default RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    /**
     * Runs {@code action} promptly on a platform thread other than the timer thread. The action is user code and may block, but this method
     * does not block.
     */
    @Override
    void execute(Runnable action);

    /** Like {@link #execute}, for an action that is expected to block and therefore needs its own thread. */
    default void executeBlocking(String threadName, Runnable action) {
        execute(action);
    }

    /**
     * Runs {@code part}, which may be a long computation, and waits for it to finish. Uses the calling thread, unless that would leave too
     * few carriers for other threads; in that case, uses a platform thread. A virtual-time host always uses the calling thread.
     */
    default void compute(PlatformDelegate platform, Runnable part) {
        part.run();
    }

    /**
     * Runs {@code part} on a thread that needs no carrier, and waits for {@code part} to finish. Returns false if no such thread is
     * available.
     */
    default boolean computeElsewhere(PlatformDelegate platform, Runnable part) {
        return false;
    }

    /** Returns whether a report may capture another stack trace. The system host rate-limits captures, because they are slow. */
    default boolean mayCaptureStack() {
        return true;
    }

    /** Reads the clock that workers use to measure task durations. This is real time, except in tests that derive it from a seed. */
    default long workNanos() {
        return System.nanoTime();
    }

    /** Returns {@link #nanoTime}, given the current {@link #workNanos}. This saves a clock read if both methods use the same clock. */
    default long nanoTimeAt(long workNanos) {
        return nanoTime();
    }

    /** Yields the calling thread's carrier to other threads for {@code nanos}, or until the thread is interrupted or unparked. */
    default void giveWay(long nanos) {
        TimedPark.park(nanos);
    }

    /**
     * Ends the time slice of the calling CPU-bound thread. Other threads get to use the carrier before the caller resumes, no matter how
     * many threads are CPU-bound. Returns at once if the caller is interrupted or unparked.
     */
    default void yieldCarrier() {
        giveWay(1);
    }

    /**
     * Parks the calling thread while it waits for a run's tasks. May return spuriously, like {@link LockSupport#park(Object)}. A test host
     * that runs tasks on the caller's thread runs them during this call.
     */
    default void parkForTasks(Object blocker) {
        LockSupport.park(blocker);
    }

    /**
     * Returns the number of carrier threads. Test hosts return 0 to disable result batching, because batching could delay a result until a
     * timer fires.
     */
    default int carriers() {
        return 0;
    }

    /**
     * Signals that the calling thread has submitted a task, and may wait for that task without using Braid. A test host that runs tasks on
     * the caller's thread runs the task during this call.
     */
    default void onTaskSubmitted() {}

    /**
     * Marks a point at which a test's scheduler may switch to another thread. The caller holds no lock. Does nothing on a real machine,
     * where threads may switch anywhere.
     */
    default void mayYield() {}
}
