package dev.braid.internal.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * Checks something at intervals, by one timer, as long as there is anything to check.
 *
 * <p>The timer stops when it finds nothing. Code that makes something to check does so before it calls {@link #begin}, and a thread that
 * stops the timer says so before it looks once more. So one of the two always sees the other.
 */
public abstract class Watchdog {

    /** Returned by {@link #check()} if there is nothing to check. */
    protected static final long IDLE = Long.MAX_VALUE;

    private final Host host;

    /** Whether the timer is set, or about to be. Written under the lock. */
    private volatile boolean watching;

    @GuardedBy("this")
    private @Nullable Timer timer;

    /** Whether the timer is going to go off. */
    @GuardedBy("this")
    private boolean pending;

    /** Tells the current timer from a cancelled one that goes off all the same. */
    @GuardedBy("this")
    private int timersSet;

    @GuardedBy("this")
    private boolean stopped;

    protected Watchdog(Host host) {
        this.host = host;
    }

    /** Sets the timer unless it is set: there is something to check after {@code delayNanos}. Returns whether this call has set it. */
    protected final boolean begin(long delayNanos) {
        return !watching && start(delayNanos);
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
        if (stopped) {
            return;
        }
        pending = true;
        int number = ++timersSet;
        try {
            timer = host.schedule(Math.max(0, delayNanos), () -> run(number));
        } catch (Throwable thrown) {
            fail(thrown);
        }
    }

    /** The timer has gone off. Called before the check. */
    protected void onTimer() {}

    /** Checks all there is. Returns the time until the next check, or {@link #IDLE}. */
    protected abstract long check();

    /** A check or timer has failed, for lack of memory. The next call of {@link #begin} sets the timer again. */
    protected abstract void onFailed(Throwable thrown);

    /** Stops the timer if there is nothing to check. */
    protected final void rest() {
        if (watching && check() == IDLE && cancelTimer()) {
            beginUnlessIdle();
        }
    }

    /** Returns false if the timer's own check is running, which stops it if there is nothing. */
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

    /** Stops for good. */
    public final synchronized void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void run(int number) {
        synchronized (this) {
            if (!pending || number != timersSet) {
                return; // it was cancelled as it went off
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
