package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.RawThreads;
import dev.braid.benchmarks.peer.RenamedPeer;
import dev.braid.benchmarks.peer.TracedThreads;
import dev.braid.micrometer.MicrometerMetrics;
import dev.braid.opentelemetry.Metrics;
import dev.braid.opentelemetry.Tracing;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import jdk.jfr.Recording;

/** Measures the overhead that observers add to a trivial task. */
final class Telemetry {

    /** The name of the candidate that creates no spans. */
    static final String UNTRACED = RawThreads.NAME + ", untraced";

    private static final int LIMIT = 64;

    private Telemetry() {}

    static Section section(Size size) {
        int tasks = size.of(100_000);
        return new Section(
                "Cost of observers",
                "Each task adds one to a number. Spans pass through the SDK's batch processor, whose queue holds all of them, to an"
                        + " exporter that discards them. The handwritten version always creates a span per task, so only the last table"
                        + " is like for like. By [default](../../../docs/observability/tracing.md#span-sampling), Braid"
                        + " samples about 1,000. Only Braid emits task events for the Flight Recorder.",
                List.of(
                        row("observed", "with different observers", tasks, Telemetry::observers),
                        row("recorded", "with the Flight Recorder", tasks, Telemetry::recorded),
                        row("traced", "only Braid samples spans", tasks, map -> traced(map, UnaryOperator.identity())),
                        row("traced-each", "a span per task", tasks, map -> traced(map, all -> all.withTaskSpans(tasks)))));
    }

    private static Row row(String id, String what, int tasks, Function<MapMeasurement, List<Candidate>> candidates) {
        return new Row(
                id,
                "%,d trivial tasks, limit %d, %s".formatted(tasks, LIMIT, what),
                "ns per task",
                Turns.WITH_GARBAGE,
                () -> candidates.apply(new MapMeasurement(tasks, MapMeasurement::trivial)));
    }

    private static List<Candidate> observers(MapMeasurement measurement) {
        FanOut policy = FanOut.limit(LIMIT).withName("many");
        return Stream.of(
                        new Braid(policy),
                        new RenamedPeer("an observer that does nothing", new Braid(policy.withObserver(new Observer() {}))),
                        new RenamedPeer("OpenTelemetry metrics", new Braid(policy.withObserver(Metrics.of(sdk())))),
                        new RenamedPeer(
                                "Micrometer metrics",
                                new Braid(policy.withObserver(new MicrometerMetrics(new SimpleMeterRegistry())))))
                .map(measurement::nanosPerTask)
                .toList();
    }

    /**
     * Starts a JFR recording and returns the candidates. The recording is never stopped, which is safe because this process measures no
     * other row.
     */
    private static List<Candidate> recorded(MapMeasurement measurement) {
        Recording recording = new Recording();
        recording.enable("dev.braid.Run");
        recording.enable("dev.braid.Task");
        recording.start();
        return Stream.of(new Braid(FanOut.limit(LIMIT).withName("many")), new RawThreads()).map(measurement::nanosPerTask).toList();
    }

    private static List<Candidate> traced(MapMeasurement measurement, UnaryOperator<Tracing> tracing) {
        FanOut policy = FanOut.limit(LIMIT).withName("many").withObserver(tracing.apply(Tracing.of(sdk())));
        return Stream.of(new Braid(policy), new TracedThreads(sdk().getTracer("by hand")), new RenamedPeer(UNTRACED, new RawThreads()))
                .map(measurement::nanosPerTask)
                .toList();
    }

    private static OpenTelemetrySdk sdk() {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(BatchSpanProcessor.builder(new DiscardingExporter()).setMaxQueueSize(1 << 18).build())
                        .build())
                .setMeterProvider(SdkMeterProvider.builder()
                        .registerMetricReader(InMemoryMetricReader.create())
                        .build())
                .build();
    }

    private static final class DiscardingExporter implements SpanExporter {

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return CompletableResultCode.ofSuccess();
        }
    }
}
