package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/** A sequence of timers, each scheduled after its predecessor has fired, until the chain is closed. Thread-safe. */
public final class TimerChain {

    // Every method is synchronized, because a timer may fire and schedule its successor before the first timer has been stored here. The
    // fields have no @GuardedBy, because that annotation is unavailable when braid-test compiles against this class.
    private @Nullable Timer last;
    private boolean closed;

    /** Schedules the next timer, unless the chain is closed. The previous timer must have fired. */
    public synchronized void schedule(Host host, long delayNanos, Runnable action) {
        if (!closed) {
            last = host.schedule(delayNanos, action);
        }
    }

    /** Like {@link #schedule}, but returns false if there is no memory for the timer. */
    public synchronized boolean trySchedule(Host host, long delayNanos, Runnable action) {
        if (closed) {
            return true;
        }
        last = FullHeap.trySchedule(host, delayNanos, action);
        return last != null;
    }

    /** Cancels the current timer and prevents later ones. */
    public synchronized void close() {
        closed = true;
        if (last != null) {
            last.cancel();
        }
    }
}
