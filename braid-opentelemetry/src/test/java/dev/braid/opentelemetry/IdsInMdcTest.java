package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;

/** Tests that a task's log lines include its trace and span IDs. */
class IdsInMdcTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry()).withIdsInMdc();

    @AfterEach
    void clear() {
        MDC.clear();
    }

    private static String ids() {
        return MDC.get("trace_id") + " " + MDC.get("span_id");
    }

    @Test
    void a_tasks_MDC_contains_the_ids_of_the_task_span_and_the_callers_MDC_is_unchanged() throws Exception {
        MDC.put("trace_id", "the caller's");
        FanOut policy = FanOut.limit(1).withObserver(tracing);

        List<Boolean> own = policy.map(List.of(1, 2), task -> {
            var span = Span.current().getSpanContext();
            return ids().equals(span.getTraceId() + " " + span.getSpanId());
        });

        assertThat(own).containsExactly(true, true);
        assertThat(ids()).isEqualTo("the caller's null");
    }

    @Test
    void an_unsampled_task_uses_the_ids_of_the_run_span_without_creating_its_own_span() throws Exception {
        int unsampledIndex = 65;
        List<String> found = FanOut.limit(1)
                .withName("crawl")
                .withObserver(tracing.withTaskSpans(0))
                .map(IntStream.range(0, 1_000).boxed().toList(), task -> ids());

        var spans = SDK.getSpans();
        var run = spans.stream().filter(span -> span.getName().equals("crawl")).findFirst().orElseThrow();
        assertThat(found.get(unsampledIndex)).isEqualTo(run.getTraceId() + " " + run.getSpanId());
        assertThat(spans).hasSizeLessThan(1_000);
    }

    @Test
    void ids_do_not_leak_into_tasks_of_other_runs() throws Exception {
        FanOut.limit(1).withObserver(tracing).forEach(List.of(1), task -> {});

        List<Map<String, String>> left = FanOut.limit(1).map(List.of(1), task -> Map.of("ids", ids()));

        assertThat(left).containsExactly(Map.of("ids", "null null"));
        assertThat(ids()).isEqualTo("null null");
    }
}
