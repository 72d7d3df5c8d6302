package dev.braid.opentelemetry;

import dev.braid.Outcome;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.util.Optional;

/** Records outcomes on spans that have not ended yet. */
final class SpanOutcome {

    private SpanOutcome() {}

    /** Records the outcome of a task or attempt on {@code span}, but does not log its exception. {@code context} must contain the span. */
    static void mark(RunSpan run, Context context, Span span, Outcome<?> outcome, long epochNanos) {
        span.setAttribute(SpanNames.TASK_OUTCOME, name(outcome));
        switch (outcome) {
            case Outcome.Success<?> _ -> {}
            case Outcome.Failure<?>(var failure, _) -> recordFailure(run, span, failure);
            case Outcome.Cancelled<?>(var cause, _, _) ->
                    recordCancellation(run, SpanNames.TASK_CANCELLED, context, span, cause, epochNanos);
        }
    }

    private static String name(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> "success";
            case Outcome.Failure<?> _ -> "failure";
            case Outcome.Cancelled<?> _ -> "cancelled";
        };
    }

    /** Sets the span's status to ERROR and adds the {@code error.type} attribute. */
    static void recordFailure(RunSpan run, Span span, Throwable failure) {
        span.setStatus(StatusCode.ERROR, message(failure).orElse(""));
        span.setAttribute(SpanNames.ERROR_TYPE, run.errorType(failure));
    }

    /** Records an event with the cause of the cancellation. */
    static void recordCancellation(RunSpan run, String event, Context context, Span span, Throwable cause, long epochNanos) {
        AttributesBuilder attributes = Attributes.builder().put(SpanNames.CAUSE_TYPE, run.errorType(cause));
        message(cause).ifPresent(message -> attributes.put(SpanNames.CAUSE_MESSAGE, message));
        run.events().event(event, Severity.DEBUG, context, span, attributes.build(), epochNanos);
    }

    /** Returns the exception's message, or empty if there is none or a user's override of {@code getMessage} throws. */
    private static Optional<String> message(Throwable thrown) {
        try {
            return Optional.ofNullable(thrown.getMessage());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}
