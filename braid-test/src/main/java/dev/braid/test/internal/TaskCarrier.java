package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Simulates threads by queueing their work and running it on the thread that created this object, the carrier thread. */
final class TaskCarrier {

    private final Thread thread = Thread.currentThread();

    /** The started threads whose work has not yet run, newest first. Guarded by this, because timers also start threads. */
    private final Deque<CarriedThread> started = new ArrayDeque<>();

    /** The number of simulated threads that are nested on the carrier thread's stack. Accessed only by {@link #thread}. */
    private int depth;

    /**
     * Whether the carrier thread is parked inside a task, waiting for other tasks while the queue is empty. Written by the carrier thread.
     */
    private volatile boolean stuck;

    Thread thread() {
        return thread;
    }

    /**
     * Returns whether the carrier thread is probably deadlocked. That is the case if the thread is blocked while a queued task needs to
     * start or an enclosing task needs to resume, because no other thread can run those tasks.
     */
    boolean isDeadlocked() {
        if (thread.getState() != Thread.State.WAITING) {
            return false;
        }
        synchronized (this) {
            return stuck || started.stream().anyMatch(CarriedThread::hasTask);
        }
    }

    /** Returns a thread factory for a run that the calling thread is about to start. */
    ThreadFactory threads() {
        return new RunThreads(depth);
    }

    /** Runs the work of queued threads, or parks if the queue is empty. */
    void parkForTasks(Host host, Object blocker) {
        if (!runThreads()) {
            stuck = depth > 0;
            host.parkForTasks(blocker);
            stuck = false;
        }
    }

    /** Runs the work of queued threads until the queue is empty. */
    void runAll() {
        boolean any;
        do {
            any = runThreads();
        } while (any);
    }

    /**
     * Chooses a run and executes all of its queued threads, or returns false if the queue is empty. Runs that are nested in the current
     * task take priority, so that the enclosing run's next task does not start before the current task has finished. Among runs of equal
     * priority, this method chooses the run that most recently started a thread.
     */
    private boolean runThreads() {
        CarriedThread next = next(candidate -> candidate.run.depth >= depth);
        if (next == null) {
            next = next(_ -> true);
        }
        if (next == null) {
            return false;
        }
        RunThreads run = next.run;
        while (next != null) {
            run(next);
            // Drain the run's queued threads even if the run has finished, so that the queue does not keep the run reachable.
            next = next(candidate -> candidate.run == run);
        }
        return true;
    }

    private synchronized @Nullable CarriedThread next(Predicate<CarriedThread> wanted) {
        for (Iterator<CarriedThread> all = started.iterator(); all.hasNext(); ) {
            CarriedThread candidate = all.next();
            if (wanted.test(candidate)) {
                all.remove();
                return candidate;
            }
        }
        return null;
    }

    /** Runs the work of {@code carried}, and then restores the calling thread's name, context class loader and interrupt status. */
    private void run(CarriedThread carried) {
        String name = thread.getName();
        ClassLoader loader = thread.getContextClassLoader();
        boolean interrupted = Thread.interrupted();
        depth++;
        try {
            carried.work.run();
        } finally {
            depth--;
            thread.setName(name);
            thread.setContextClassLoader(loader);
            if (interrupted) {
                thread.interrupt();
            }
        }
    }

    private void add(CarriedThread carried) {
        synchronized (this) {
            started.addFirst(carried);
        }
        LockSupport.unpark(thread);
    }

    /** Creates the threads of one run. */
    private final class RunThreads implements ThreadFactory {

        /** The carrier's nesting {@linkplain TaskCarrier#depth depth} when the run was started. */
        final int depth;

        RunThreads(int depth) {
            this.depth = depth;
        }

        @Override
        public Thread newThread(Runnable work) {
            return new CarriedThread(this, work);
        }
    }

    /** A simulated thread. Starting it only queues its work for the carrier thread. */
    private final class CarriedThread extends Thread {

        final RunThreads run;
        final Runnable work;

        CarriedThread(RunThreads run, Runnable work) {
            super(null, null, "carried", 0, false);
            this.run = run;
            this.work = work;
        }

        boolean hasTask() {
            return !(work instanceof Host.TaskThread tasks) || tasks.hasTask();
        }

        @Override
        public void start() {
            add(this);
        }
    }
}
