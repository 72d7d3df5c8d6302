package dev.braid.spring.web;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.convert.DurationStyle;

/**
 * Parses a timeout header. The value is either a number of milliseconds, as sent by Envoy, or a duration such as {@code 2s} or
 * {@code PT2S}. The {@code grpc-timeout} header uses the gRPC format instead, in which {@code 2m} means two milliseconds.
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

    /** Returns the timeout, or throws if the value is malformed or not positive. */
    static Duration parse(String header, String value) throws TimeoutHeaderException {
        boolean grpc = header.equalsIgnoreCase("grpc-timeout");
        try {
            Duration timeout = grpc ? parseGrpc(value.trim()) : DurationStyle.detectAndParse(value.trim());
            if (timeout.isPositive()) {
                return timeout;
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // Fall through to the exception below, which describes the expected format.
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
