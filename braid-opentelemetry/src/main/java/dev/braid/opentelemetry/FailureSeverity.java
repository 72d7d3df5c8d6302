package dev.braid.opentelemetry;

import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;

/**
 * Decides whether a failure is logged as a warning or as an error. The semantic conventions call for a warning if the exception is expected
 * to be handled. That expectation is part of the context, so it also applies to the runs that an optional task starts.
 *
 * <p>Waiting to see whether the outermost call fails would always give the right severity, but a long run could then emit no log records
 * until it finished.
 */
final class FailureSeverity {

    private static final ContextKey<Boolean> HANDLED = ContextKey.named("braid-failures-handled");

    private FailureSeverity() {}

    /** Returns a copy of {@code context} in which failures are warnings. */
    static Context handled(Context context) {
        return context.with(HANDLED, true);
    }

    static Severity in(Context context) {
        return context.get(HANDLED) == null ? Severity.ERROR : Severity.WARN;
    }
}
