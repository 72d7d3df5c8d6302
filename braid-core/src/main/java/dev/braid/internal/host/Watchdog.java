package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * Runs a periodic check on a single timer, for as long as there is anything to check.
 *
 * <p>The timer stops when it finds nothing to check. Code that creates work publishes that work before calling {@link #begin}. A thread
 * that stops the timer clears {@link #watching} before checking once more. At least one of the two threads therefore sees the other's
 * write.
 */
public abstract class Watchdog {

    /** Returned by {@link #check()} if there is nothing to check. */
    protected static final long IDLE = Long.MAX_VALUE;

    private final Host host;

    /** Whether the timer is set, or is running its check. Set under the lock, and cleared by the thread that stops the timer. */
    private volatile boolean watching;

    @GuardedBy("this")
    private @Nullable Timer timer;

    /** Whether the timer is going to fire. */
    @GuardedBy("this")
    private boolean pending;

    /** Distinguishes the current timer from a cancelled one that fires anyway. */
    @GuardedBy("this")
    private int timersSet;

    @GuardedBy("this")
    private boolean stopped;

    protected Watchdog(Host host) {
        this.host = host;
    }

    /** Schedules a check after {@code delayNanos}, unless the timer is already set. Returns whether this call set the timer. */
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
        setTimer(delayNanos);
        watching = pending; // set last, so that other tasks cannot start and rely on a timer that is not scheduled yet
        return true;
    }

    private synchronized void setTimer(long delayNanos) {
        if (stopped) {
            return;
        }
        pending = true;
        int number = ++timersSet;
        timer = host.schedule(Math.max(0, delayNanos), () -> run(number));
    }

    /** Called when the timer fires, before the check. */
    protected void onTimer() {}

    /** Performs the check. Returns the time until the next check, or {@link #IDLE}. */
    protected abstract long check();

    /** Called when a check or timer has failed for lack of memory. The next call to {@link #begin} sets the timer again. */
    protected abstract void onFailed(Throwable thrown);

    /** Stops the timer if there is nothing to check. */
    protected final void stopIfIdle() {
        if (watching && check() == IDLE && cancelTimer()) {
            beginUnlessIdle();
        }
    }

    /**
     * Cancels the pending timer. Returns false if the timer has already fired. In that case, the timer stops on its own if the check finds
     * no work.
     */
    private synchronized boolean cancelTimer() {
        if (!pending || timer == null) {
            return false;
        }
        timer.cancel();
        pending = false;
        watching = false;
        return true;
    }

    private void beginUnlessIdle() {
        long next = check();
        if (next != IDLE) {
            begin(next);
        }
    }

    /** Stops this watchdog permanently. */
    public final synchronized void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void run(int number) {
        synchronized (this) {
            if (!pending || number != timersSet) {
                return; // the timer was cancelled just as it fired
            }
            pending = false;
        }
        try {
            onTimer();
            long next = check();
            if (next == IDLE) {
                watching = false;
                beginUnlessIdle();
            } else {
                setTimer(next);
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
