package dev.braid.spring.web;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.convert.DurationStyle;

/**
 * Reads the time-out that a client sends in a header: a number of milliseconds, as Envoy sends it, or a duration such as {@code 2s} or
 * {@code PT2S}. {@code grpc-timeout} has the format of gRPC, whose units differ: there {@code 2m} are milliseconds.
 */
final class TimeoutHeader {

    private static final Pattern GRPC = Pattern.compile("(\\d{1,8})([HMSmun])");
    private static final Map<String, ChronoUnit> GRPC_UNITS = Map.of(
            "H", ChronoUnit.HOURS,
            "M", ChronoUnit.MINUTES,
            "S", ChronoUnit.SECONDS,
            "m", ChronoUnit.MILLIS,
            "u", ChronoUnit.MICROS,
            "n", ChronoUnit.NANOS);

    private TimeoutHeader() {}

    /** Returns the time-out; throws if it is none that is longer than zero. */
    static Duration parse(String header, String value) throws TimeoutHeaderException {
        boolean grpc = header.equalsIgnoreCase("grpc-timeout");
        try {
            Duration timeout = grpc ? parseGrpc(value.trim()) : DurationStyle.detectAndParse(value.trim());
            if (timeout.isPositive()) {
                return timeout;
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // answered below
        }
        throw new TimeoutHeaderException("The header " + header + " must be a positive timeout: "
                + (grpc ? "up to 8 digits and a gRPC unit, such as 500m or 2S" : "a number of milliseconds, or a duration such as 2s"));
    }

    private static Duration parseGrpc(String value) {
        Matcher parts = GRPC.matcher(value);
        if (!parts.matches()) {
            throw new IllegalArgumentException(value);
        }
        return Duration.of(Long.parseLong(parts.group(1)), GRPC_UNITS.get(parts.group(2)));
    }
}
