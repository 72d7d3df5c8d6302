package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions after a delay, on one daemon platform thread as long as they are quick, and on more if they are not. The threads are
 * platform threads because CPU-bound tasks may hold all carriers for seconds.
 *
 * <p><b>Waiting.</b> A thread that finds nothing due becomes the {@link #waiter}, or exits if there is one already. The waiter publishes
 * when it will wake up and then checks for new entries; {@link #schedule} adds its entry and then reads that time. So one of the two sees
 * the other, and a timer that is due later wakes nobody. The last thread exits by the same protocol after the keep-alive time.
 *
 * <p><b>Growing.</b> While all threads are busy, another scheduler, the {@link #monitor}, checks their progress once per period. If the
 * actions of a whole period were slow, it adds a thread. It adds twice as many each time as long as the threads are blocked, or more of
 * them get more done; they do not if actions compete for the CPU or for a lock. So one blocked action delays the others by at
 * most two periods, and n of them by about log n periods.
 */
final class Scheduler {

    /** Actions are slow if a thread finishes fewer than this many in a period. */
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

    /** Held while the first thread is started. Callers never take this object's own lock, so they cannot delay its threads. */
    private final Object starting = new Object();

    /** The thread that waits for the next action; null if all are busy. Set by that thread under the lock, and cleared by it. */
    private volatile @Nullable Thread waiter;

    /** When the waiter wakes up by itself; written before {@link #waiter}. */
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
     * Creates a scheduler, which starts its first thread with its first action.
     *
     * @param monitor null if the actions never block
     */
    Scheduler(String name, long keepAliveNanos, @Nullable Scheduler monitor, long periodNanos) {
        this.name = name;
        this.keepAliveNanos = keepAliveNanos;
        this.monitor = monitor;
        this.periodNanos = periodNanos;
    }

    /** Runs {@code action} after {@code delayNanos}, and logs what it throws. */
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
            if (!queue.hasNewEntries() && queue.nanosToNext(now) == nanos) { // a busy thread may have sorted the new entries
                LockSupport.parkNanos(this, wakeAt - now);
            }
        } finally {
            waiter = null;
        }
        return System.nanoTime() - now < keepAliveNanos || !tryRetire();
    }

    /** Lets the calling thread exit if it is the only one and the queue is empty. While others are blocked, it has to stay. */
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
            // There is no memory or no thread for the check. The next action tries again.
        }
    }

    /** Adds threads if the actions were slow since the last check. Called by the monitor. */
    void checkProgress() {
        try {
            for (int more = threadsToAdd(); more > 0 && waiter == null; more--) {
                startThread();
            }
        } catch (OutOfMemoryError full) {
            // The system has no more threads, so the actions wait for the existing ones.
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
        } else if (threadsHelp || growth == 1) { // the second step probes whether they help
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

    /** May outlive the thread that starts it, and so inherits nothing: no thread-locals, context class loader, group or priority. */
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
                    // Even logging failed. This thread is still counted, so no other would replace it.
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
