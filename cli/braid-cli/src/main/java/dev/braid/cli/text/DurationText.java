package dev.braid.cli.text;

import dev.braid.view.internal.terminal.DurationFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations. Accepts command-line notation such as {@code 30}, {@code 1.5s}, {@code 500ms} or {@code 2m}. */
public final class DurationText {

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?|\\.\\d{1,9})(ms|s|m|h|d|)");
    private static final Map<String, Long> NANOS = Map.of(
            "ms", 1_000_000L, "", 1_000_000_000L, "s", 1_000_000_000L, "m", 60_000_000_000L, "h", 3_600_000_000_000L, "d", 86_400_000_000_000L);
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Duration.ofDays(36_500).toNanos());

    private DurationText() {}

    /** Parses a duration. Returns empty if the text is invalid or the duration exceeds 100 years. */
    public static Optional<Duration> parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        BigDecimal nanos = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(NANOS.getOrDefault(matcher.group(2), 0L)));
        return nanos.compareTo(MAX_NANOS) > 0 ? Optional.empty() : Optional.of(Duration.ofNanos(nanos.longValue()));
    }

    /** Formats a duration in human-readable form, such as {@code 12 ms}, {@code 1.4 s}, {@code 3 min 20 s} or {@code 5 h 12 min}. */
    public static String format(Duration duration) {
        return DurationFormat.format(duration);
    }
}
