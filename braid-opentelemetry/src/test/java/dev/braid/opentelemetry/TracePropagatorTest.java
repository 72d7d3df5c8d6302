package dev.braid.opentelemetry;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@link Tracing#propagator()}, alone and together with the observer. */
class TracePropagatorTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final Tracer TRACER = SDK.getOpenTelemetry().getTracer("test");
    private static final FanOut PLAIN = FanOut.limit(2).withName("crawl");
    private static final FanOut PROPAGATING = PLAIN.withPropagator(Tracing.propagator());

    static Stream<Named<TaskConsumer<FanOut, Exception>>> forms() {
        return Stream.of(
                Named.of("call", policy -> policy.call(() -> query("task"))),
                Named.of("nested call", policy -> policy.call(() -> policy.withName("inner").call(() -> query("task")))),
                Named.of("cluster", policy -> policy.on(TestCluster.of("a")).map(List.of("task"), TracePropagatorTest::query)),
                Named.of("executor", policy -> {
                    try (ExecutorService executor = policy.executor()) {
                        executor.submit(() -> query("task")).get();
                    }
                }),
                Named.of("pipeline", policy -> Pipeline.of(1)
                        .map(_ -> query("source"))
                        .parallel(policy.withName("first"), _ -> query("in first"))
                        .map(_ -> query("before buffer"))
                        .buffer(1)
                        .map(_ -> query("after buffer"))
                        .parallel(policy.withName("second"), _ -> query("in second"))
                        .under(policy)
                        .forEach(_ -> query("sink"))));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P11_spans_in_tasks_are_children_of_the_callers_span(TaskConsumer<FanOut, Exception> form) throws Exception {
        assertThat(edges(form, PROPAGATING)).isNotEmpty().allMatch(edge -> edge.startsWith("caller > query"));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void adding_the_propagator_to_a_traced_policy_does_not_change_the_span_tree(TaskConsumer<FanOut, Exception> form) throws Exception {
        Tracing tracing = Tracing.of(SDK.getOpenTelemetry());

        assertThat(edges(form, PROPAGATING.withObserver(tracing))).isEqualTo(edges(form, PLAIN.withObserver(tracing)));
    }

    @Test
    void P11_baggage_propagates_without_a_span() throws InterruptedException {
        try (Scope _ = Baggage.builder().put("tenant", "acme").build().makeCurrent()) {
            assertThat(PROPAGATING.call(Baggage::current).getEntryValue("tenant")).isEqualTo("acme");
        }
    }

    @Test
    void P11_a_snapshot_replaces_an_unrelated_trace_on_the_thread_and_restores_that_trace_afterward() {
        Span caller = TRACER.spanBuilder("caller").startSpan();
        Span other = TRACER.spanBuilder("other").startSpan();
        Propagator.Snapshot snapshot;
        try (Scope _ = caller.makeCurrent()) {
            snapshot = Tracing.propagator().capture();
        }

        try (Scope _ = other.makeCurrent()) {
            Propagator.Restore restore = snapshot.set();
            Span inTask = Span.current();
            restore.restore();

            assertThat(inTask).isSameAs(caller);
            assertThat(Span.current()).isSameAs(other);
        }
    }

    @Test
    void nothing_is_captured_from_a_caller_without_a_context() {
        assertThat(Tracing.propagator().capture()).isSameAs(Propagator.Snapshot.NOTHING);
    }

    private static String query(String name) {
        TRACER.spanBuilder("query " + name).startSpan().end();
        return name;
    }

    /** Runs the form in a span, and returns {@code parent > child} for each new span. */
    private static Set<String> edges(TaskConsumer<FanOut, Exception> form, FanOut policy) throws Exception {
        SDK.clearSpans();
        Span caller = TRACER.spanBuilder("caller").startSpan();
        try (Scope _ = caller.makeCurrent()) {
            form.accept(policy);
        }
        Map<String, String> names = SDK.getSpans().stream().collect(toMap(SpanData::getSpanId, SpanData::getName));
        names.put(caller.getSpanContext().getSpanId(), "caller");
        return SDK.getSpans().stream().map(span -> names.get(span.getParentSpanId()) + " > " + span.getName()).collect(toSet());
    }
}
