package dev.braid.internal.executor;

import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.StackFrames;
import dev.braid.internal.text.Durations;
import java.lang.System.Logger.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The threads that wait for space in an executor's window, in arrival order. Logs a warning if they are blocked for the grace period while
 * no task finishes. Such a stall is a deadlock if a blocked thread holds a lock that the tasks need. Not thread-safe; guarded by its
 * owner's lock.
 *
 * <p>Slow tasks are indistinguishable from a deadlock. After a stall resolves, the next stall is therefore logged only if it lasts twice as
 * long. The threshold is reset when the executor becomes idle. That keeps slow tasks from flooding the log, and a later deadlock is still
 * reported.
 *
 * <p>Under ordinary backpressure, nearly every submission blocks. To keep that cheap, all blocked submissions share one timer, and progress
 * only updates a timestamp.
 */
final class BlockedSubmitters {

    private final TaskPolicy policy;
    private final Host host;
    private final Runnable onTimer;
    private final IntrusiveList<Waiter> waiters = new IntrusiveList<>();

    /** When a task last started or finished, or when submissions began to block if that was later. */
    private long stalledSince;

    private @Nullable Timer timer;

    /** How long a stall must last to be logged. */
    private long threshold;

    /** Whether the current stall was logged. */
    private boolean warned;

    /** {@code onTimer} must call {@link #checkForStall} under the owner's lock. */
    BlockedSubmitters(TaskPolicy policy, Host host, Runnable onTimer) {
        this.policy = policy;
        this.host = host;
        this.onTimer = onTimer;
        this.threshold = policy.graceNanos();
    }

    void add(Waiter waiter) {
        if (waiters.isEmpty()) {
            stalledSince = host.nanoTime();
        }
        if (timer == null && !warned) {
            timer = host.schedule(threshold, onTimer);
        }
        waiters.add(waiter);
    }

    /** Returns false if the waiter was already woken. */
    boolean remove(Waiter waiter) {
        return waiters.remove(waiter);
    }

    void wakeFirst() {
        Waiter first = waiters.poll();
        if (first != null) {
            first.signal();
        }
    }

    void wakeAll() {
        while (!waiters.isEmpty()) {
            wakeFirst();
        }
    }

    /** Called when a task has started, has finished or was removed from the queue. */
    void onProgress() {
        if (warned) {
            warned = false;
            threshold = 2 * Math.max(threshold, host.nanoTime() - stalledSince);
            timer = host.schedule(threshold, onTimer);
        }
        if (!waiters.isEmpty()) {
            stalledSince = host.nanoTime();
        }
    }

    /** Called when the executor has no tasks left. */
    void onIdle() {
        cancelTimer();
        warned = false;
        threshold = policy.graceNanos();
    }

    void checkForStall() {
        cancelTimer(); // this call may come from a stale timer, in which case a newer timer may be pending
        Waiter first = waiters.first();
        if (first == null || warned) {
            return;
        }
        long stalled = host.nanoTime() - stalledSince;
        if (stalled < threshold) {
            timer = host.schedule(threshold - stalled, onTimer);
        } else {
            warned = true;
            host.execute(() -> warn(first.thread(), stalled));
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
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
