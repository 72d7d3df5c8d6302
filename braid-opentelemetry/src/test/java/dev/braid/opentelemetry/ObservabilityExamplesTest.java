package dev.braid.opentelemetry;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the examples from tracing.md, metrics.md and troubleshooting.md in docs/observability. All telemetry stays in memory. */
class ObservabilityExamplesTest {

    /** Static, because {@link Traced#CRAWL} keeps its first exporter if the test is repeated. */
    private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();

    /** Delays the constant's initialization until the global SDK is registered. */
    private static final class Traced {

        static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Tracing.of(GlobalOpenTelemetry.get()));
    }

    @Test
    void a_traced_policy_sends_its_spans_to_the_global_sdk() throws InterruptedException {
        var tracers = SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(SPANS)).build();
        GlobalOpenTelemetry.resetForTest();
        GlobalOpenTelemetry.set(OpenTelemetrySdk.builder().setTracerProvider(tracers).build());
        try {
            Traced.CRAWL.forEach(List.of("a", "b"), _ -> {});

            List<SpanData> spans = SPANS.getFinishedSpanItems();
            assertThat(spans).extracting(SpanData::getName).containsExactly("crawl task", "crawl task", "crawl");
            assertThat(spans.subList(0, 2)).extracting(SpanData::getParentSpanId).containsOnly(spans.getLast().getSpanId());
        } finally {
            GlobalOpenTelemetry.resetForTest();
            SPANS.reset();
        }
    }

    @Test
    void metrics_cover_the_tasks_and_the_watched_pool() throws InterruptedException {
        var reader = InMemoryMetricReader.create();
        var meters = SdkMeterProvider.builder().registerMetricReader(reader).build();
        Permits connections = Permits.of(20);
        try (var openTelemetry = OpenTelemetrySdk.builder().setMeterProvider(meters).build()) {
            var metrics = Metrics.of(openTelemetry);      // or new MicrometerMetrics(registry)
            FanOut crawl = FanOut.limit(64).withName("crawl").withObserver(metrics);
            metrics.watch("connections", connections);    // monitors a Permits pool

            crawl.forEach(List.of("a", "b"), _ -> {});

            Map<String, MetricData> byName = reader.collectAllMetrics().stream().collect(toMap(MetricData::getName, metric -> metric));
            assertThat(byName).containsKeys("braid.task.duration", "braid.permit.limit");
            MetricData duration = requireNonNull(byName.get("braid.task.duration"));
            assertThat(duration.getHistogramData().getPoints()).singleElement().satisfies(point -> {
                assertThat(point.getAttributes().get(stringKey("braid.run.name"))).isEqualTo("crawl");
                assertThat(point.getCount()).isEqualTo(2);
            });
            MetricData limit = requireNonNull(byName.get("braid.permit.limit"));
            assertThat(limit.getLongSumData().getPoints()).singleElement().satisfies(point -> {
                assertThat(point.getAttributes().get(stringKey("braid.permit.name"))).isEqualTo("connections");
                assertThat(point.getValue()).isEqualTo(20);
            });
        }
    }

    @Test
    void the_list_of_active_runs_shows_nested_runs_with_their_stack_traces() throws InterruptedException {
        FanOut crawl = FanOut.limit(2).withName("crawl");
        FanOut pages = FanOut.limit(4).withName("pages");
        var output = new ByteArrayOutputStream();
        PrintStream original = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            crawl.forEach(List.of("site"), _ -> pages.forEach(List.of("page"), _ -> listRuns()));
        } finally {
            System.setOut(original);
        }

        assertThat(output.toString(UTF_8))
                .containsSubsequence("crawl: forEach, limit 2", "crawl/0")
                .containsSubsequence("pages: forEach, limit 4", " in run ", "pages/0", ".listRuns(");
    }

    private static void listRuns() {
        FanOut.running().forEach(System.out::println);
    }
}
