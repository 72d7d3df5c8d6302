package dev.braid.internal.executor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Durations;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.StackFrames;
import java.lang.System.Logger.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads that wait for room in an executor's window, in arrival order. Logs a warning if they are blocked for the grace period while
 * no task finishes, which is a deadlock if one of them holds a lock that the tasks need.
 *
 * <p>Slow tasks look the same. So if the stall resolves, another one is logged only if it lasts twice as long, until the executor has been
 * idle. That keeps slow tasks from flooding the log, and a later deadlock is still reported.
 *
 * <p>Under ordinary backpressure, nearly every submission blocks. To keep that cheap, all of them share one timer, and progress only
 * updates a timestamp.
 */
final class BlockedSubmitters {

    private final TaskPolicy policy;
    private final Host host;

    @GuardedBy("this")
    private final IntrusiveList<Waiter> waiters = new IntrusiveList<>();

    /** When a task last started or finished, or when submissions began to block if that was later. */
    @GuardedBy("this")
    private long stalledSince;

    @GuardedBy("this")
    private @Nullable Timer timer;

    /** How long a stall must last to be logged. */
    @GuardedBy("this")
    private long threshold;

    /** Whether the current stall was logged. */
    @GuardedBy("this")
    private boolean warned;

    BlockedSubmitters(TaskPolicy policy, Host host) {
        this.policy = policy;
        this.host = host;
        this.threshold = policy.graceNanos();
    }

    synchronized void add(Waiter waiter) {
        if (waiters.isEmpty()) {
            stalledSince = host.nanoTime();
        }
        if (timer == null && !warned) {
            timer = host.schedule(threshold, this::check);
        }
        waiters.add(waiter);
    }

    /** Returns false if the waiter was already woken. */
    synchronized boolean remove(Waiter waiter) {
        return waiters.remove(waiter);
    }

    synchronized void wakeFirst() {
        Waiter first = waiters.poll();
        if (first != null) {
            first.signal();
        }
    }

    synchronized void wakeAll() {
        while (!waiters.isEmpty()) {
            wakeFirst();
        }
    }

    /** Called when a task has started, has finished or was removed from the queue. */
    synchronized void onProgress() {
        if (warned) {
            warned = false;
            threshold = 2 * Math.max(threshold, host.nanoTime() - stalledSince);
            timer = host.schedule(threshold, this::check);
        }
        if (!waiters.isEmpty()) {
            stalledSince = host.nanoTime();
        }
    }

    /** Called when the executor has no tasks left. */
    synchronized void onIdle() {
        cancelTimer();
        warned = false;
        threshold = policy.graceNanos();
    }

    @GuardedBy("this")
    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private synchronized void check() {
        cancelTimer(); // a timer that was cancelled too late may have a successor already
        Waiter first = waiters.first();
        if (first == null || warned) {
            return;
        }
        long stalled = host.nanoTime() - stalledSince;
        if (stalled < threshold) {
            timer = host.schedule(threshold - stalled, this::check);
        } else {
            warned = true;
            host.execute(() -> warn(first.thread(), stalled));
        }
    }

    private void warn(Thread submitter, long stalledNanos) {
        String text = policy.label() + ": the executor's window of " + policy.queueCapacity() + " has blocked submissions for "
                + Durations.text(stalledNanos) + ", and no task has finished in that time. The first submitter is parked"
                + StackFrames.place(submitter.getStackTrace(), Stream.empty()) + ". If a submitter holds a lock that the tasks need, this"
                + " is a deadlock: remove withWindow. If the tasks are just slow, raise withGrace.";
        BraidLog.log(Level.WARNING, text, null);
    }
}
