package dev.braid.opentelemetry;

import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A failed attempt. Its span stays open until Braid knows whether the task fails with the same exception. */
record FailedAttempt(Span span, Context context, Throwable failure, long endedAt) {

    /** Records the failure and ends the span. {@code taskFailure} is the task's final exception, or null if the task has not failed. */
    void end(Events events, @Nullable Throwable taskFailure, Severity taskSeverity) {
        try {
            if (failure == taskFailure) {
                events.exception(SpanNames.TASK_EXCEPTION, taskSeverity, context, span, failure, endedAt);
            } else {
                events.exception(SpanNames.ATTEMPT_EXCEPTION, Severity.WARN, context, span, failure, endedAt);
            }
        } finally {
            span.end(endedAt, TimeUnit.NANOSECONDS);
        }
    }
}
