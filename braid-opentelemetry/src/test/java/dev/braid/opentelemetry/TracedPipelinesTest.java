package dev.braid.opentelemetry;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static java.time.Duration.ofMillis;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the runs of a pipeline's stages belong to the caller's trace, even though stages start on their own threads. */
class TracedPipelinesTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final List<Integer> NUMBERS = IntStream.range(0, 20).boxed().toList();

    private final Tracer tracer = SDK.getOpenTelemetry().getTracer("test");
    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry());
    private final FanOut whole = FanOut.unlimited().withName("whole").withObserver(tracing);
    private final FanOut crawl = FanOut.limit(2).withName("crawl").withObserver(tracing);
    private final FanOut pages = FanOut.limit(2).withName("pages").withObserver(tracing);

    interface Sink {
        void run(Pipeline<Integer> pipeline, TaskConsumer<Integer, Exception> consumer) throws InterruptedException;
    }

    static Stream<Named<Sink>> sequentialSinks() {
        return Stream.of(Named.of("forEach", Pipeline::forEach), Named.of("forEachOnCaller", Pipeline::forEachOnCaller));
    }

    /** Returns a pipeline whose stages are started on different threads. */
    private Pipeline<Integer> pipeline(String shape) {
        return switch (shape) {
            case "one" -> first();
            case "buffer" -> first().buffer(4).parallel(pages, i -> i);
            case "batch" -> first().batch(3, ofMillis(1)).parallel(pages, List::size);
            case "merge" -> first().merge(Pipeline.from(NUMBERS).parallel(pages, i -> i));
            case "balance" -> first().balance(2, branch -> branch.parallel(pages, i -> i));
            default -> throw new IllegalArgumentException(shape);
        };
    }

    private Pipeline<Integer> first() {
        return Pipeline.from(NUMBERS).parallel(crawl, i -> i);
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "buffer", "batch", "merge", "balance"})
    void stage_spans_are_children_of_the_callers_span(String shape) throws Exception {
        Span caller = tracer.spanBuilder("caller").startSpan();
        try (Scope _ = caller.makeCurrent()) {
            pipeline(shape).forEach(i -> {});
        }

        assertThat(runs()).isNotEmpty().allMatch(run -> run.getParentSpanId().equals(caller.getSpanContext().getSpanId()));
        assertThat(SDK.getSpans()).allMatch(span -> span.getTraceId().equals(caller.getSpanContext().getTraceId()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "buffer", "batch", "merge", "balance"})
    void under_a_traced_policy_stage_spans_are_children_of_the_pipeline_task_or_the_caller(String shape) throws Exception {
        Span caller = tracer.spanBuilder("caller").startSpan();
        try (Scope _ = caller.makeCurrent()) {
            pipeline(shape).under(whole).forEach(i -> {});
        }

        Map<String, String> names = SDK.getSpans().stream().collect(toMap(SpanData::getSpanId, SpanData::getName));
        names.put(caller.getSpanContext().getSpanId(), "caller");
        assertThat(runs()).extracting(run -> names.get(run.getParentSpanId())).contains("whole task").isSubsetOf("whole task", "caller");
        assertThat(SDK.getSpans()).allMatch(span -> span.getTraceId().equals(caller.getSpanContext().getTraceId()));
    }

    @Test
    void a_stream_belongs_to_the_trace_in_which_it_was_created() throws Exception {
        Span caller = tracer.spanBuilder("caller").startSpan();
        Stream<Integer> stream;
        try (Scope _ = caller.makeCurrent()) {
            stream = first().stream();
        }
        try (stream) {
            assertThat(stream).hasSize(20);
        }

        assertThat(runs()).isNotEmpty().allMatch(run -> run.getParentSpanId().equals(caller.getSpanContext().getSpanId()));
    }

    @Test
    void a_stream_that_is_the_input_of_another_run_belongs_to_the_callers_trace() throws Exception {
        Span caller = tracer.spanBuilder("caller").startSpan();
        try (Scope _ = caller.makeCurrent()) {
            pages.forEach(crawl.stream(NUMBERS, i -> i), _ -> {});
        }

        assertThat(runs()).hasSize(2).allMatch(run -> run.getParentSpanId().equals(caller.getSpanContext().getSpanId()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "buffer", "batch", "merge", "balance"})
    void with_forEachOnCaller_stage_and_consumer_spans_are_children_of_the_callers_span(String shape) throws Exception {
        Set<String> edges = edgesOf(() -> pipeline(shape).forEachOnCaller(_ -> store()));

        assertThat(edges)
                .contains("caller > crawl", "caller > store")
                .isSubsetOf("caller > crawl", "caller > store", "caller > pages", "crawl > crawl task", "pages > pages task");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "buffer", "batch", "merge", "balance"})
    void forEachOnCaller_and_forEach_produce_the_same_span_tree_under_a_traced_policy(String shape) throws Exception {
        Set<String> expected = edgesOf(() -> pipeline(shape).under(whole).forEach(_ -> store()));

        Set<String> edges = edgesOf(() -> pipeline(shape).under(whole).forEachOnCaller(_ -> store()));

        assertThat(edges).isEqualTo(expected).contains("caller > whole", "whole > whole task", "whole task > store");
    }

    @Test
    void spans_created_in_a_parallel_sink_are_children_of_its_task_spans() throws Exception {
        Set<String> edges = edgesOf(() -> Pipeline.from(NUMBERS).forEach(pages, _ -> store()));

        assertThat(edges).containsOnly("caller > pages", "pages > pages task", "pages task > store");
    }

    @ParameterizedTest
    @MethodSource("sequentialSinks")
    void a_consumer_failure_is_recorded_in_the_pipeline_spans(Sink sink) throws Exception {
        inCallerSpan(() -> assertThatThrownBy(() -> sink.run(Pipeline.of(1).under(whole), _ -> {
            throw new IOException("disk full");
        })).hasRootCauseMessage("disk full"));

        assertThat(errorTypes()).isEqualTo(Map.of("whole", "java.io.IOException", "whole task", "java.io.IOException"));
        assertThat(SDK.getLogRecords()).extracting(LogRecordData::getEventName).containsExactly("braid.task.exception");
    }

    @ParameterizedTest
    @MethodSource("sequentialSinks")
    void a_stage_failure_is_recorded_in_both_the_stage_spans_and_the_pipeline_spans(Sink sink) throws Exception {
        Pipeline<Integer> parsed = Pipeline.of("one").parallel(crawl, Integer::valueOf).under(whole);

        inCallerSpan(() -> assertThatThrownBy(() -> sink.run(parsed, _ -> {})).isInstanceOf(NumberFormatException.class));

        assertThat(errorTypes()).containsOnlyKeys("whole", "whole task", "crawl", "crawl task");
        assertThat(errorTypes().values()).containsOnly("java.lang.NumberFormatException");
    }

    private void store() {
        tracer.spanBuilder("store").startSpan().end();
    }

    /** Runs {@code block} in a span, and checks that this span is current again afterward. */
    private void inCallerSpan(TaskRunnable<Exception> block) throws Exception {
        Span caller = tracer.spanBuilder("caller").startSpan();
        try (Scope _ = caller.makeCurrent()) {
            block.run();
            assertThat(Span.current()).isSameAs(caller);
        }
        caller.end();
    }

    /** Returns {@code parent > child} for each span that {@code block} creates. */
    private Set<String> edgesOf(TaskRunnable<Exception> block) throws Exception {
        SDK.clearSpans();
        inCallerSpan(block);
        Map<String, String> names = SDK.getSpans().stream().collect(toMap(SpanData::getSpanId, SpanData::getName));
        return SDK.getSpans().stream()
                .filter(span -> !span.getName().equals("caller"))
                .map(span -> names.get(span.getParentSpanId()) + " > " + span.getName())
                .collect(toSet());
    }

    private static Map<String, String> errorTypes() {
        return SDK.getSpans().stream()
                .filter(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
                .collect(toMap(SpanData::getName, span -> String.valueOf(span.getAttributes().get(stringKey("error.type")))));
    }

    private static List<SpanData> runs() {
        return SDK.getSpans().stream().filter(span -> span.getName().matches("crawl|pages")).toList();
    }
}
