package dev.braid.cli.console;

import java.util.concurrent.TimeUnit;

/** Counts the termination signals that this process receives. Thread-safe. */
public final class SignalCounter {

    /** Signals within this interval count as one, because the {@code timeout} utility signals both the process and its group. */
    private static final long DUPLICATE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Signals signals;

    // Guarded by this.
    private int count;
    private long lastNanos;

    public SignalCounter(Signals signals) {
        this.signals = signals;
    }

    /** Counts a signal that has just arrived. Returns the number of signals so far, or 0 if this signal is a duplicate. */
    public synchronized int next() {
        long now = signals.nanoTime();
        if (count > 0 && now - lastNanos <= DUPLICATE_NANOS) {
            return 0;
        }
        lastNanos = now;
        return ++count;
    }
}
