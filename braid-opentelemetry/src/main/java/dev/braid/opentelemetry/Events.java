package dev.braid.opentelemetry;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.logs.LoggerProvider;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;

/** Emits exceptions and events as log records and, if so configured, also as span events. */
record Events(Logger logger, ExceptionSignal signal) {

    /** The logger of an SDK that exports no log records. */
    private static final Logger DISCARDING = LoggerProvider.noop().get(Tracing.SCOPE);

    /** Records an exception, unless a nested span has already recorded it at this severity or above. {@code span} must not have ended. */
    void exception(String name, Severity severity, Context context, Span span, Throwable thrown, long epochNanos) {
        exception(name, severity, context, span, thrown, Attributes.empty(), epochNanos);
    }

    /** Like {@link #exception}, for an element that failed in a pipeline stage without stopping the pipeline. */
    void stageException(String stage, Context context, Span span, Throwable thrown, long epochNanos) {
        exception(SpanNames.STAGE_EXCEPTION, Severity.WARN, context, span, thrown, Attributes.of(SpanNames.STAGE_NAME, stage), epochNanos);
    }

    private void exception(String name, Severity severity, Context context, Span span, Throwable thrown, Attributes more, long epochNanos) {
        if (!RecordedFailures.markRecorded(context, thrown, severity)) {
            return;
        }
        if (logger != DISCARDING) { // formatting a stack trace takes microseconds, so skip it if the record would be discarded
            emit(name, severity, context, attributes(thrown).toBuilder().putAll(more).build(), epochNanos);
        }
        if (signal == ExceptionSignal.LOGS_AND_SPANS) {
            span.recordException(thrown, more);
        }
    }

    /** Records an event. {@code span} must not have ended. */
    void event(String name, Severity severity, Context context, Span span, Attributes attributes, long epochNanos) {
        emit(name, severity, context, attributes, epochNanos);
        if (signal == ExceptionSignal.LOGS_AND_SPANS) {
            span.addEvent(name, attributes, epochNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void emit(String name, Severity severity, Context context, Attributes attributes, long epochNanos) {
        EventNames.set(logger.logRecordBuilder(), name)
                .setContext(context)
                .setTimestamp(epochNanos, TimeUnit.NANOSECONDS)
                .setSeverity(severity)
                .setAllAttributes(attributes)
                .emit();
    }

    /** Returns the attributes that {@code LogRecordBuilder.setException} would set. That method requires OpenTelemetry 1.60 or later. */
    private static Attributes attributes(Throwable thrown) {
        StringWriter stack = new StringWriter();
        thrown.printStackTrace(new PrintWriter(stack));
        return Attributes.builder()
                .put(SpanNames.EXCEPTION_TYPE, ErrorType.of(thrown))
                .put(SpanNames.EXCEPTION_MESSAGE, thrown.getMessage())
                .put(SpanNames.EXCEPTION_STACK, stack.toString())
                .build();
    }
}
