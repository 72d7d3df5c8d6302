package dev.braid.internal.attempt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.MovingDeadline;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.TaskWorker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a part, whose timeout excludes the waits for other parts.
 *
 * <p>The timeout is the moving deadline of the attempt's context. Giving the attempt a new context after each wait would be simpler, but
 * would drop its {@code onCancel} actions, and leave nested calls with the old deadline. After a wait, the attempt needs a timer of its
 * own, because the run's watchdog may not look again for a whole timeout.
 */
public final class PartAttempt extends TimedAttempt implements MovingDeadline, PausableTimer {

    private final Object part;
    private final Host host;

    @GuardedBy("this")
    private long due;

    /** The time that was left when the current pause began; 0 if the timeout is running. */
    @GuardedBy("this")
    private long left;

    @GuardedBy("this")
    private int pauses;

    @GuardedBy("this")
    private boolean wasPaused;

    @GuardedBy("this")
    private boolean finished;

    @GuardedBy("this")
    private @Nullable Timer timer;

    PartAttempt(TaskWorker worker, Duration timeout, long due, Object part) {
        super(worker, timeout, due);
        this.part = part;
        this.host = worker.run().context().host();
        this.due = due;
    }

    public Object part() {
        return part;
    }

    @Override
    public synchronized void pause() {
        if (pauses++ == 0) {
            left = Math.max(0, due - host.nanoTime());
        }
        if (left > 0) {
            wasPaused = true;
            cancelTimer();
        }
    }

    @Override
    public synchronized void resume() {
        if (--pauses == 0 && left > 0) {
            long nanos = left;
            left = 0;
            due = host.nanoTime() + nanos;
            timer = finished ? null : host.schedule(nanos, this::expire);
        }
    }

    @Override
    public long dueNanos() {
        return ContextNode.sooner(parent().deadlineNanos(), ownDueNanos());
    }

    private synchronized long ownDueNanos() {
        return left > 0 ? host.nanoTime() + left : due;
    }

    @Override
    public synchronized long nanosLeft(long now) {
        return !wasPaused ? super.nanosLeft(now) : left > 0 ? Long.MAX_VALUE : due - now;
    }

    @Override
    public void expire() {
        if (!isPostponed()) {
            super.expire();
        }
    }

    private synchronized boolean isPostponed() {
        return wasPaused && nanosLeft(host.nanoTime()) > 0;
    }

    @Override
    @Nullable ContextNode finish() {
        synchronized (this) {
            finished = true;
            cancelTimer();
        }
        return super.finish();
    }

    @GuardedBy("this")
    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    @Override
    protected long deadlineNanos() {
        return parent().fixedDeadlineNanos();
    }

    @Override
    protected MovingDeadline movingDeadline() {
        return this;
    }
}
