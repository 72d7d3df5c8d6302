package dev.braid.view.internal.terminal;

import java.time.Duration;
import java.util.Locale;

/** Formats durations in a human-readable form. */
public final class DurationFormat {

    private DurationFormat() {}

    /** Formats a duration with a suitable unit and precision: {@code 12 ms}, {@code 1.4 s}, {@code 3 min 20 s}, {@code 5 h 12 min}. */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 100) {
            return millis + " ms";
        }
        if (millis < 59_950) {
            String tenths = String.format(Locale.ROOT, "%.1f", millis / 1000.0);
            return (tenths.endsWith(".0") ? tenths.substring(0, tenths.length() - 2) : tenths) + " s";
        }
        long seconds = (millis + 500) / 1000;
        if (seconds < 3600) {
            return seconds / 60 + " min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + " s");
        }
        return seconds / 3600 + " h" + (seconds / 60 % 60 == 0 ? "" : " " + seconds / 60 % 60 + " min");
    }
}
