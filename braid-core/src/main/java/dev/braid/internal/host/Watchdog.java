package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * Runs a periodic check on a single timer, for as long as there is anything to check.
 *
 * <p>The timer stops when it finds nothing to check. Code that creates work publishes it before calling {@link #begin}, and the timer
 * clears {@link #watching} before checking once more. So at least one of the two sees the other.
 */
public abstract class Watchdog implements Runnable {

    /** Returned by {@link #check()} if there is nothing to check. */
    protected static final long IDLE = Long.MAX_VALUE;

    private final Host host;

    /** Whether the timer is set, or about to be. Set under the lock, and cleared by the timer. */
    private volatile boolean watching;

    @GuardedBy("this")
    private @Nullable Timer timer;

    @GuardedBy("this")
    private boolean stopped;

    protected Watchdog(Host host) {
        this.host = host;
    }

    /** Schedules a check after {@code delayNanos}, unless the timer is already set. Returns whether this call set it. */
    protected final boolean begin(long delayNanos) {
        try {
            return !watching && start(delayNanos);
        } catch (Throwable thrown) {
            fail(thrown); // outside the lock, because failing a run calls its onCancel actions
            return false;
        }
    }

    private synchronized boolean start(long delayNanos) {
        if (watching || stopped) {
            return false;
        }
        watching = true;
        setTimer(delayNanos);
        return true;
    }

    private synchronized void setTimer(long delayNanos) {
        if (!stopped) {
            timer = host.schedule(Math.max(0, delayNanos), this);
        }
    }

    /** Called when the timer fires, before the check. */
    protected void onTimer() {}

    /** Performs the check. Returns the time until the next check, or {@link #IDLE}. */
    protected abstract long check();

    /** Called when a check or timer has failed for lack of memory. The next call to {@link #begin} sets the timer again. */
    protected abstract void onFailed(Throwable thrown);

    /** Stops this watchdog permanently. */
    public final synchronized void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Called by the timer. */
    @Override
    public final void run() {
        try {
            onTimer();
            long next = check();
            if (next != IDLE) {
                setTimer(next);
                return;
            }
            watching = false;
            next = check();
            if (next != IDLE) {
                begin(next);
            }
        } catch (Throwable thrown) {
            fail(thrown);
        }
    }

    private void fail(Throwable thrown) {
        watching = false;
        onFailed(thrown);
    }
}
