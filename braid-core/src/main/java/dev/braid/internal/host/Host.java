package dev.braid.internal.host;

import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * The machine that a run uses: its clocks, timers and threads. Every timed wait and every thread start goes through a host. Every
 * nondeterministic choice in the core must go through the host too; otherwise a test's seed does not control it.
 *
 * <p>Users' tests run on the same virtual-time host as Braid's own. For that, this package is exported to {@code dev.braid.test}, which
 * binds its host to {@link #CURRENT}. A registered accessor would be static mutable state, and a public way to set the host would be an API
 * to maintain.
 */
public interface Host extends Executor {

    /** The host for code outside of any context, if a test replaces the real one. Only tests bind it. */
    ScopedValue<Host> CURRENT = ScopedValue.newInstance();

    /** The name of an unnamed run. */
    String DEFAULT_NAME = "fan-out";

    /** The body of a run's thread. */
    interface TaskThread extends Runnable {

        /** Returns whether there is a task that the thread could start now. */
        boolean hasTask();
    }

    /** The park blocker of a run's thread that waits for a task. Reports of leaks and deadlocks omit such threads. */
    interface IdleWait {}

    /** Returns the host on which the calling code runs. */
    static Host ofCaller() {
        return Cancellation.CALLER.isBound() ? Cancellation.CALLER.get().host() : CURRENT.orElse(SystemHost.INSTANCE);
    }

    /** Returns the time by which durations are measured, in nanoseconds from an arbitrary origin. */
    long nanoTime();

    /** Returns the wall-clock time, for deadlines that are given as an instant. */
    Instant now();

    /**
     * Runs {@code action}, which must not block, after {@code delayNanos}. The delay is in real time, unless the host runs only one thread
     * at a time. Does not block.
     */
    Timer schedule(long delayNanos, Runnable action);

    /**
     * Returns a thread-safe factory of unstarted threads that inherit no thread-locals.
     *
     * @param name the threads' initial name, or its prefix; empty for threads that belong to no run in particular
     */
    ThreadFactory threads(String name);

    /** Returns whether a run's thread may park until there is another task; false in tests that run such threads' work on their own. */
    default boolean allowsIdleThreads() {
        return true;
    }

    /** Returns the source of randomness for the calling thread, which must not keep it. */
    default RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    /** Runs {@code action}, which is user code and may block, promptly on a platform thread other than the timer thread. Does not block. */
    @Override
    void execute(Runnable action);

    /** As {@link #execute}, for an action that is expected to block, so that it must not share a thread with other actions. */
    default void executeBlocking(String threadName, Runnable action) {
        execute(action);
    }

    /**
     * Runs {@code part}, which may be a long computation, and returns when it has finished. It runs in the calling thread or, if that would
     * leave too few carriers for other threads, on a platform thread. In virtual time all threads are alike, and it runs in the calling
     * one.
     */
    default void compute(PlatformDelegate platform, Runnable part) {
        part.run();
    }

    /** Runs {@code part} on a thread that needs no carrier and waits for it to finish; returns false if no such thread is available. */
    default boolean computeElsewhere(PlatformDelegate platform, Runnable part) {
        return false;
    }

    /** Returns whether a report may capture the stack of one more thread. The real machine limits the rate, because that is slow. */
    default boolean mayCaptureStack() {
        return true;
    }

    /** Returns the time by which threads measure how long their tasks take. Real time, except in tests where a seed decides it. */
    default long workNanos() {
        return System.nanoTime();
    }

    /** Returns {@link #nanoTime}, given the current {@link #workNanos}: where both are one clock, that saves reading it again. */
    default long nanoTimeAt(long workNanos) {
        return nanoTime();
    }

    /** Yields the calling thread's carrier to other threads for {@code nanos}, or until the thread is interrupted or unparked. */
    default void giveWay(long nanos) {
        TimedPark.park(nanos);
    }

    /**
     * Ends the time slice of the calling CPU-bound thread: other threads get its carrier first, however many threads are CPU-bound. Returns
     * at once if the thread is interrupted or unparked.
     */
    default void yieldCarrier() {
        giveWay(1);
    }

    /**
     * Parks the calling thread, which waits for tasks of a run. May return spuriously, as {@link LockSupport#park(Object)} may. Tests that
     * run tasks on the caller's thread run them here.
     */
    default void parkForTasks(Object blocker) {
        LockSupport.park(blocker);
    }

    /** Returns how many virtual threads run in parallel; 0 in tests, where no result may be delayed until a timer fires. */
    default int carriers() {
        return 0;
    }

    /**
     * Signals that the calling thread has submitted a task that it may wait for outside of Braid. Tests that run tasks on the caller's
     * thread run it here.
     */
    default void onTaskSubmitted() {}

    /**
     * Marks a point at which a test's scheduler may switch to another thread. The caller holds no lock. Does nothing on a real machine,
     * where threads may switch anywhere.
     */
    default void mayYield() {}
}
