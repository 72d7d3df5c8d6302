package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions after a delay. A scheduler uses a single daemon thread while the actions are quick, and adds threads if the actions are
 * slow. The threads are platform threads because CPU-bound tasks may hold all carriers for seconds.
 *
 * <p><b>Waiting.</b> A thread that finds nothing due becomes the {@link #waiter}, or exits if another thread is already waiting. The waiter
 * publishes its wakeup time and then checks for new entries, whereas {@link #schedule} adds its entry and then reads that time. At least
 * one of the two threads therefore sees the other's write, and an entry that is due after the wakeup time needs no unpark. The last thread
 * uses the same protocol to exit after the keep-alive time.
 *
 * <p><b>Growing.</b> While all threads are busy, another scheduler, the {@link #monitor}, checks their progress once per period. If actions
 * were slow for a whole period, the monitor adds a thread. The number of added threads doubles each period as long as the threads are
 * blocked or throughput keeps rising. (Throughput does not rise if actions compete for the CPU or for a lock.) As a result, one blocked
 * action delays the others by at most two periods, and n blocked actions delay them by about log n periods.
 */
final class Scheduler {

    /** Actions count as slow if a thread finishes fewer than this many actions in a period. */
    private static final int QUICK_ACTIONS_PER_PERIOD = 40;

    /** Keeps the differences between due times from overflowing. */
    private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 2;

    private final String name;
    private final long keepAliveNanos;
    private final @Nullable Scheduler monitor;
    private final long periodNanos;
    private final TimerQueue queue = new TimerQueue();

    /** Incremented after a thread has started, and decremented by a thread that is about to exit. */
    private final AtomicInteger threads = new AtomicInteger();

    /**
     * The lock for starting the first thread. Callers never take the scheduler's own lock, so they cannot delay the scheduler's threads.
     */
    private final Object starting = new Object();

    /**
     * The thread that is waiting for the next action; null if all threads are busy. The waiting thread sets this field under the lock, and
     * later clears the field.
     */
    private volatile @Nullable Thread waiter;

    /** The time at which the waiter's park times out; written before {@link #waiter}. */
    private volatile long wakeAt;

    /** Whether the monitor has a check scheduled. */
    @GuardedBy("this")
    private boolean monitored;

    /** Whether a thread has found nothing to do since the last check. */
    @GuardedBy("this")
    private boolean caughtUp;

    @GuardedBy("this")
    private int running;

    @GuardedBy("this")
    private int finishedSinceCheck;

    @GuardedBy("this")
    private int finishedInLastPeriod;

    /** How many threads the last check added. */
    @GuardedBy("this")
    private int growth;

    /**
     * Creates a scheduler, which starts no thread until an action is scheduled.
     *
     * @param monitor null if the actions never block
     */
    Scheduler(String name, long keepAliveNanos, @Nullable Scheduler monitor, long periodNanos) {
        this.name = name;
        this.keepAliveNanos = keepAliveNanos;
        this.monitor = monitor;
        this.periodNanos = periodNanos;
    }

    /** Runs {@code action} after {@code delayNanos}, and logs any exception that it throws. */
    Timer schedule(long delayNanos, Runnable action) {
        long due = System.nanoTime() + Math.clamp(delayNanos, 0, MAX_DELAY_NANOS);
        var entry = new TimerQueue.ScheduledAction(due, action);
        boolean isPollDue = queue.add(entry);
        Thread waiting = waiter;
        if (waiting == null && threads.get() <= 0) {
            startFirstThread(entry);
        } else if (isPollDue || due - wakeAt < 0) {
            LockSupport.unpark(waiting);
        }
        return entry;
    }

    boolean ownsCurrentThread() {
        return Thread.currentThread() instanceof SchedulerThread thread && thread.scheduler() == this;
    }

    private void startFirstThread(Timer entry) {
        synchronized (starting) {
            try {
                if (threads.get() <= 0) {
                    startThread();
                }
            } catch (Throwable thrown) {
                entry.cancel();
                throw thrown;
            }
        }
    }

    private void startThread() {
        new SchedulerThread().start();
        threads.incrementAndGet();
    }

    /** Runs the first action that is due; returns false if there is none. */
    private boolean runNext() {
        Runnable action = queue.poll(System.nanoTime());
        if (action == null) {
            return false;
        }
        onActionStarting();
        try {
            action.run();
        } catch (Throwable thrown) {
            BraidLog.log(Level.ERROR, "an internal Braid background action failed", thrown);
        } finally {
            onActionFinished();
        }
        return true;
    }

    /** Waits until an action may be due; returns false if the calling thread should exit instead. */
    private boolean awaitNext() {
        long now = System.nanoTime();
        long nanos;
        synchronized (this) {
            caughtUp = true;
            nanos = queue.nanosToNext(now);
            if (waiter != null) {
                threads.decrementAndGet();
                return false;
            }
            wakeAt = now + Math.min(nanos, keepAliveNanos);
            waiter = Thread.currentThread();
        }
        try {
            // Check the next due time too, because a busy thread may already have moved the new entries to the heap.
            if (!queue.hasNewEntries() && queue.nanosToNext(now) == nanos) {
                LockSupport.parkNanos(this, wakeAt - now);
            }
        } finally {
            waiter = null;
        }
        return System.nanoTime() - now < keepAliveNanos || !tryRetire();
    }

    /**
     * Lets the calling thread exit if it is the only thread and the queue is empty. The calling thread must stay alive while other threads
     * are blocked.
     */
    private boolean tryRetire() {
        if (threads.decrementAndGet() <= 0 && !queue.hasNewEntries() && queue.nanosToNext(0) == Long.MAX_VALUE) {
            return true;
        }
        threads.incrementAndGet();
        return false;
    }

    private synchronized void onActionStarting() {
        running++;
        if (!monitored) {
            scheduleCheck();
        }
    }

    private synchronized void onActionFinished() {
        running--;
        finishedSinceCheck++;
    }

    @GuardedBy("this")
    private void scheduleCheck() {
        caughtUp = false;
        finishedSinceCheck = 0;
        try {
            if (monitor != null) {
                monitor.schedule(periodNanos, this::checkProgress);
            }
            monitored = true;
        } catch (Throwable _) {
            // The check could not be scheduled for lack of memory or threads. The scheduler tries again when the next action runs.
        }
    }

    /** Adds threads if the actions were slow since the last check. Called by the monitor. */
    void checkProgress() {
        try {
            for (int more = threadsToAdd(); more > 0 && waiter == null; more--) {
                startThread();
            }
        } catch (OutOfMemoryError full) {
            // The operating system cannot create more threads, so the actions must wait for the existing threads.
        }
        synchronized (this) {
            monitored = false;
            if (waiter == null && running > 0) {
                scheduleCheck();
            } else {
                growth = 0;
            }
        }
    }

    private synchronized int threadsToAdd() {
        boolean threadsHelp = finishedSinceCheck == 0 || finishedSinceCheck > finishedInLastPeriod * 1.25;
        finishedInLastPeriod = finishedSinceCheck;
        if (caughtUp || finishedSinceCheck >= QUICK_ACTIONS_PER_PERIOD * running) {
            growth = 0;
        } else if (threadsHelp || growth == 1) { // always double once, to probe whether more threads help
            growth = Math.clamp(2L * growth, 1, running);
        } else {
            growth = 1;
        }
        return growth;
    }

    private static ThreadGroup rootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /**
     * A scheduler thread. It may outlive the thread that starts it, so it inherits no thread-locals, context class loader, group or
     * priority.
     */
    private final class SchedulerThread extends Thread {

        SchedulerThread() {
            super(rootGroup(), null, name, 0, false);
            setDaemon(true);
            setPriority(NORM_PRIORITY);
        }

        Scheduler scheduler() {
            return Scheduler.this;
        }

        @Override
        public void run() {
            while (true) {
                try {
                    reset();
                    if (!runNext() && !awaitNext()) {
                        return;
                    }
                } catch (OutOfMemoryError full) {
                    // Even logging failed. Keep running, because this thread is still counted and would not be replaced.
                }
            }
        }

        /** Undoes what the last action may have done to this thread. */
        private void reset() {
            Thread.interrupted();
            if (!name.equals(getName()) || getPriority() != NORM_PRIORITY) {
                setName(name);
                setPriority(NORM_PRIORITY);
            }
        }
    }
}
