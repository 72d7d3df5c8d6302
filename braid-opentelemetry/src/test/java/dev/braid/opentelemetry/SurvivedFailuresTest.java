package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the spans and log records for failures that do not fail the call. */
class SurvivedFailuresTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry());

    private static List<SpanData> spans(String name) {
        return SDK.getSpans().stream().filter(span -> span.getName().equals(name)).toList();
    }

    @Test
    void the_first_failed_elements_of_a_stage_are_logged_as_warnings() throws InterruptedException {
        Pipeline.range(0, 100)
                .map(row -> Integer.valueOf("row " + row))
                .named("parse")
                .dropFailed(_ -> {})
                .under(FanOut.unlimited().withName("import").withObserver(tracing))
                .count();

        assertThat(SDK.getLogRecords()).hasSize(10).allSatisfy(record -> {
            assertThat(record.getSeverity()).isEqualTo(Severity.WARN);
            assertThat(record.getAttributes().get(SpanNames.STAGE_NAME)).isEqualTo("parse");
            assertThat(record.getAttributes().get(SpanNames.EXCEPTION_TYPE)).isEqualTo(NumberFormatException.class.getName());
            assertThat(record.getSpanContext()).isEqualTo(spans("import").getFirst().getSpanContext());
        });
    }

    @Test
    void an_unsampled_task_that_exhausts_its_retries_gets_a_span_with_a_custom_error_type() throws InterruptedException {
        Tracing classifying = tracing.withTaskSpans(2).withErrorTypes(failure ->
                failure instanceof RetriesExhaustedException busy ? String.valueOf(busy.lastResult()) : "other");
        FanOut stock = FanOut.limit(1)
                .withName("stock")
                .withPermits(Permits.adaptive(1, 2))
                .withRetry(Retry.times(1).onResult(Integer.valueOf(503)::equals).returningLastResult());

        stock.withObserver(classifying).map(IntStream.range(0, 1_000).boxed().toList(), status -> status);

        assertThat(spans("stock task"))
                .filteredOn(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
                .extracting(span -> span.getAttributes().get(SpanNames.ERROR_TYPE))
                .containsExactly("503");
        assertThat(SDK.getLogRecords()).singleElement().satisfies(record -> assertThat(record.getSeverity()).isEqualTo(Severity.WARN));
    }

    @Test
    void tasks_that_exhaust_their_retries_are_counted_even_without_task_spans() throws InterruptedException {
        Retry polling = Retry.times(0).onResult(_ -> true).returningLastResult();
        FanOut stock = FanOut.limit(1).withName("stock").withPermits(Permits.adaptive(1, 2)).withRetry(polling);

        stock.withObserver(tracing.withoutTaskSpans()).map(List.of(1, 2), status -> status);

        assertThat(spans("stock").getFirst().getAttributes().get(SpanNames.EXHAUSTED)).isEqualTo(2);
    }

    @Test
    void the_failure_counts_of_many_stages_do_not_crowd_out_the_pipelines_outcome_attribute() throws InterruptedException {
        Pipeline<Integer> all = Pipeline.empty();
        for (int file = 0; file < 130; file++) { // a span is limited to 128 attributes
            all = all.concat(Pipeline.of("header").map(Integer::valueOf));
        }

        all.dropFailed(_ -> {}).under(FanOut.unlimited().withName("import").withObserver(tracing)).count();

        assertThat(spans("import").getFirst().getAttributes().get(SpanNames.RUN_END)).isEqualTo("completed");
    }
}
