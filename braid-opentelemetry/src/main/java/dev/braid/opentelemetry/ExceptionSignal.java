package dev.braid.opentelemetry;

import org.jspecify.annotations.Nullable;

/**
 * Specifies where exceptions and events are recorded.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/exceptions/">Semantic conventions for exceptions</a>
 */
enum ExceptionSignal {

    /** Log records only, as the semantic conventions recommend for new instrumentation. */
    LOGS,

    /** Log records and span events, for backends that show only spans. */
    LOGS_AND_SPANS;

    private static final String VARIABLE = "OTEL_SEMCONV_EXCEPTION_SIGNAL_OPT_IN";
    private static final String PROPERTY = "otel.semconv.exception.signal.opt-in";

    static ExceptionSignal ofEnvironment() {
        String property = System.getProperty(PROPERTY);
        return of(property == null ? System.getenv(VARIABLE) : property);
    }

    static ExceptionSignal of(@Nullable String value) {
        return "logs/dup".equals(value) ? LOGS_AND_SPANS : LOGS;
    }
}
