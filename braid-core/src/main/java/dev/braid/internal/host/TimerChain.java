package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/** A sequence of timers, each set after the one before it has fired, until the chain is closed. Thread-safe. */
public final class TimerChain {

    // Every method takes the lock, because a timer may fire, and set the next one, before the thread that set it has stored it here. The
    // fields are not annotated, since braid-test compiles against this class without the annotation.
    private @Nullable Timer last;
    private boolean closed;

    /** Sets the next timer, unless the chain is closed. The one before it must have fired. */
    public synchronized void schedule(Host host, long delayNanos, Runnable action) {
        if (!closed) {
            last = host.schedule(delayNanos, action);
        }
    }

    /** As {@link #schedule}, but returns false if there is no memory for the timer. */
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
