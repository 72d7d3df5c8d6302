package dev.braid.view.internal.terminal;

import java.time.Duration;

/** How progress appears. */
public enum ProgressForm {
    /** A line that is redrawn in place. */
    REDRAWN(Duration.ofMillis(300), Duration.ofMillis(90)),
    /** A new line from time to time, without control characters. */
    PRINTED(Duration.ofSeconds(2), Duration.ofSeconds(5));

    private final Duration first;
    private final Duration interval;

    ProgressForm(Duration first, Duration interval) {
        this.first = first;
        this.interval = interval;
    }

    /** Returns how long a run lasts before its progress is shown, so that short runs show none. */
    long firstNanos() {
        return first.toNanos();
    }

    /** Returns the time until the next line. Printed ones get rarer in a long run, down to one a minute. */
    long intervalNanos(long elapsedNanos) {
        return this == REDRAWN ? interval.toNanos() : Math.clamp(elapsedNanos / 10, interval.toNanos(), Duration.ofMinutes(1).toNanos());
    }
}
