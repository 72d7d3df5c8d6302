package dev.braid.view.internal.terminal;

import java.time.Duration;

/** The ways to display progress. */
public enum ProgressForm {
    /** A line that is redrawn in place. */
    REDRAWN(Duration.ofMillis(300), Duration.ofMillis(90)),
    /** A new line is printed periodically, without control characters. */
    PRINTED(Duration.ofSeconds(2), Duration.ofSeconds(5));

    private final Duration first;
    private final Duration interval;

    ProgressForm(Duration first, Duration interval) {
        this.first = first;
        this.interval = interval;
    }

    /** Returns the delay before progress is first shown, which keeps short runs silent. */
    long firstNanos() {
        return first.toNanos();
    }

    /** Returns the time until the next update. For printed lines, the interval grows during a long run, up to one minute. */
    long intervalNanos(long elapsedNanos) {
        return this == REDRAWN ? interval.toNanos() : Math.clamp(elapsedNanos / 10, interval.toNanos(), Duration.ofMinutes(1).toNanos());
    }
}
