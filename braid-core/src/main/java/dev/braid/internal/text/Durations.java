package dev.braid.internal.text;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/** Converts durations to nanoseconds without overflow, and to text for messages. */
public final class Durations {

    /** About 146 years: the longest duration that can be added to any {@link System#nanoTime()} value without breaking comparisons. */
    public static final long MAX_NANOS = Long.MAX_VALUE / 2;

    private static final Duration MAX = Duration.ofNanos(MAX_NANOS);
    private static final Duration MILLI = Duration.ofMillis(1);

    private Durations() {}

    /** Returns the duration in nanoseconds, clamped between 0 and {@link #MAX_NANOS}. */
    public static long nanos(Duration duration) {
        if (duration.isNegative()) {
            return 0;
        }
        return duration.compareTo(MAX) < 0 ? duration.toNanos() : MAX_NANOS;
    }

    /** Returns the duration if it is positive; throws otherwise. {@code name} and {@code method} are used in the exception message. */
    public static Duration requirePositive(Duration duration, String name, String method) {
        if (!Objects.requireNonNull(duration, name).isPositive()) {
            throw new IllegalArgumentException(method + "(" + duration + "): the " + name + " must be positive");
        }
        return duration;
    }

    public static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /**
     * Returns the duration or one millisecond, whichever is longer. A millisecond-based API would round a shorter duration to zero, which
     * often means no timeout.
     */
    public static Duration atLeastOneMilli(Duration duration) {
        return duration.compareTo(MILLI) < 0 ? MILLI : duration;
    }

    /** Formats a duration in the most readable unit: {@code 30 s}, {@code 12.4 s}, {@code 250 ms}. */
    public static String text(long nanos) {
        if (nanos >= 1_000_000_000L) {
            return number(nanos / 1e9) + " s";
        }
        if (nanos >= 1_000_000L) {
            return number(nanos / 1e6) + " ms";
        }
        return number(nanos / 1e3) + " µs";
    }

    private static String number(double value) {
        String text = String.format(Locale.ROOT, "%.1f", value);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
}
