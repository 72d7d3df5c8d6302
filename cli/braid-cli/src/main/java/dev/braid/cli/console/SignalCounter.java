package dev.braid.cli.console;

import java.util.concurrent.TimeUnit;

/** Counts the signals that ask this process to end. Safe for use by many threads. */
public final class SignalCounter {

    /** {@code timeout} sends its signal twice, to the process and to its group. Signals within this time count as one. */
    private static final long DUPLICATE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Signals signals;

    // Guarded by this.
    private int count;
    private long lastNanos;

    public SignalCounter(Signals signals) {
        this.signals = signals;
    }

    /** Counts a signal that has just arrived. Returns its number, from 1 on, or 0 if it is a duplicate. */
    public synchronized int next() {
        long now = signals.nanoTime();
        if (count > 0 && now - lastNanos <= DUPLICATE_NANOS) {
            return 0;
        }
        lastNanos = now;
        return ++count;
    }
}
