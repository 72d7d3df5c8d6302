package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.test.TestCluster;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a single trace covers both the caller and the cluster members. */
class TracedClusterTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final Tracer TRACER = SDK.getOpenTelemetry().getTracer("test");

    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry());

    private static String fetch(String url) {
        TRACER.spanBuilder("fetch").setAttribute("url", url).startSpan().end();
        return String.valueOf(Baggage.current().getEntryValue("tenant"));
    }

    private static SpanData span(String name) {
        return SDK.getSpans().stream().filter(span -> span.getName().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void P11_spans_created_on_members_are_children_of_their_task_span() throws InterruptedException {
        FanOut crawl = FanOut.limit(1).withName("crawl").withObserver(tracing);
        List<String> tenants;

        try (Scope _ = Baggage.builder().put("tenant", "acme").build().makeCurrent()) {
            tenants = crawl.on(TestCluster.of("a")).map(List.of("x"), TracedClusterTest::fetch);
        }

        assertThat(tenants).containsExactly("acme");
        assertThat(span("fetch").getTraceId()).isEqualTo(span("crawl").getTraceId());
        assertThat(span("fetch").getParentSpanId()).isEqualTo(span("crawl task").getSpanId());
        assertThat(span("fetch").getParentSpanContext().isRemote()).isTrue();
    }

    @Test
    void remote_execution_does_not_force_a_span_for_every_task() throws InterruptedException {
        FanOut crawl = FanOut.limit(1).withName("crawl").withObserver(tracing.withTaskSpans(0));

        crawl.on(TestCluster.of("a")).forEach(Collections.nCopies(5_000, "x"), TracedClusterTest::fetch);

        assertThat(SDK.getSpans()).filteredOn(span -> span.getName().equals("fetch")).hasSize(5_000);
        assertThat(SDK.getSpans()).filteredOn(span -> span.getName().equals("crawl task")).hasSizeLessThan(500);
    }
}
