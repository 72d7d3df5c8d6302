package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Retry;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code error.type} of spans and metrics. */
class ErrorTypesTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;
    }

    @Test
    void the_error_type_is_the_canonical_class_name_with_the_binary_name_as_a_fallback() {
        Exception anonymous = new IOException("no route") {
            private static final long serialVersionUID = 1;
        };

        assertThat(ErrorType.of(new RefusedException())).isEqualTo("dev.braid.opentelemetry.ErrorTypesTest.RefusedException");
        assertThat(ErrorType.of(anonymous)).isEqualTo("dev.braid.opentelemetry.ErrorTypesTest$1");
        assertThat(catchThrowable(() -> FanOut.limit(1).withObserver(Tracing.of(SDK.getOpenTelemetry())).forEach(List.of(1), task -> {
            throw new RefusedException();
        }))).isInstanceOf(RefusedException.class);
        assertThat(SDK.getSpans()).hasSize(2).allMatch(span ->
                "dev.braid.opentelemetry.ErrorTypesTest.RefusedException".equals(span.getAttributes().get(SpanNames.ERROR_TYPE)));
    }

    @Test
    void a_custom_error_type_is_set_on_the_task_span_and_the_run_span() {
        Tracing tracing = Tracing.of(SDK.getOpenTelemetry()).withErrorTypes(failure -> String.valueOf(failure.getMessage())).withTaskSpans(5).withIdsInMdc();

        assertThat(catchThrowable(() -> FanOut.limit(1).withObserver(tracing).forEach(List.of(1), task -> {
            throw new IOException("disk");
        }))).hasMessage("disk");

        assertThat(SDK.getSpans()).hasSize(2).allMatch(span -> "disk".equals(span.getAttributes().get(SpanNames.ERROR_TYPE)));
    }

    @Test
    void an_observer_behind_a_delegating_one_gets_the_error_types_of_the_policy() {
        Observer tracing = Tracing.of(SDK.getOpenTelemetry());
        Observer delegating = new Observer() {
            @Override
            public OfRun observe(Run run) {
                return tracing.observe(run);
            }

            @Override
            public Optional<String> errorType(Throwable failure) {
                return Optional.of("disk");
            }
        };

        assertThat(catchThrowable(() -> FanOut.limit(1).withObserver(delegating).forEach(List.of(1), _ -> {
            throw new IOException();
        }))).isInstanceOf(IOException.class);

        assertThat(SDK.getSpans()).extracting(span -> span.getAttributes().get(SpanNames.ERROR_TYPE)).containsExactly("disk", "disk");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void metrics_use_the_same_error_type_as_spans(boolean tracingFirst) {
        Observer tracing = Tracing.of(SDK.getOpenTelemetry()).withErrorTypes(_ -> "disk");
        Observer metrics = Metrics.of(SDK.getOpenTelemetry());
        FanOut policy = FanOut.limit(1).withObserver(tracingFirst ? tracing : metrics).withObserver(tracingFirst ? metrics : tracing);

        assertThat(catchThrowable(() -> policy.withRetry(Retry.times(1)).forEach(List.of(1), _ -> {
            throw new IOException();
        }))).isInstanceOf(IOException.class);

        assertThat(SDK.getSpans()).extracting(span -> span.getAttributes().get(SpanNames.ERROR_TYPE)).containsOnly("disk");
        assertThat(SDK.getMetrics())
                .filteredOn(metric -> metric.getData().getPoints().stream()
                        .anyMatch(point -> "disk".equals(point.getAttributes().get(SpanNames.ERROR_TYPE))))
                .extracting(MetricData::getName)
                .containsExactlyInAnyOrder("braid.task.duration", "braid.task.retries", "braid.run.duration");
    }
}
