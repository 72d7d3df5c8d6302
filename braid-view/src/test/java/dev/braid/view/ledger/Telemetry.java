package dev.braid.view.ledger;

import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static java.time.Duration.ofDays;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.micrometer.MicrometerMetrics;
import dev.braid.opentelemetry.Metrics;
import dev.braid.opentelemetry.Tracing;
import dev.braid.test.VirtualTime;
import dev.braid.view.browser.NodeTests;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.terminal.Glyphs;
import dev.braid.view.internal.terminal.ProgressForm;
import dev.braid.view.internal.terminal.ProgressLine;
import dev.braid.view.internal.terminal.StatusLine;
import dev.braid.view.internal.terminal.Style;
import dev.braid.view.internal.terminal.TerminalProgress;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import java.util.regex.Pattern;

/**
 * Attaches all observers to a policy, and reads back each observer's counts for the run {@code work} and the stage {@code parse}. Requires
 * virtual time.
 */
final class Telemetry implements StatusLine, LineSink {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final InMemoryMetricReader metrics = InMemoryMetricReader.create();
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final List<String> logLines = new ArrayList<>();
    private final Recorder recorder;
    private final List<Observer> observers;
    private String progressLine = "";

    Telemetry() {
        OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
                .setMeterProvider(SdkMeterProvider.builder().registerMetricReader(metrics).build())
                .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(spans)).build())
                .build();
        LongSupplier clock = () -> VirtualTime.elapsed().toNanos();
        var progress = new TerminalProgress(this, ProgressForm.REDRAWN, new ProgressLine(Style.PLAIN, Glyphs.ASCII), _ -> "", clock);
        recorder = new Recorder(ofDays(1), List.of(progress, new RunLog(this, Duration.ZERO, 0, clock)), clock);
        observers = List.of(new MicrometerMetrics(registry), Metrics.of(sdk), Tracing.of(sdk), recorder);
    }

    FanOut observe(FanOut policy) {
        FanOut observed = policy;
        for (Observer observer : observers) {
            observed = observed.withObserver(observer);
        }
        return observed;
    }

    /** Updates the views. Outside virtual time, the recorder's background thread does this. */
    void update() {
        recorder.update();
    }

    /** Builds a tally from {@code tasks}, which returns the task count for a given outcome and error flag. */
    private static Tally tally(ToLongBiFunction<String, Boolean> tasks, long upstream) {
        return new Tally(
                tasks.applyAsLong("success", false),
                tasks.applyAsLong("success", true),
                tasks.applyAsLong("failure", true),
                tasks.applyAsLong("cancelled", false),
                upstream);
    }

    Tally ofMicrometer() {
        return tally(
                (outcome, isError) -> registry.find("braid.task.duration")
                        .tags("braid.run.name", "work", "braid.task.outcome", outcome)
                        .timers()
                        .stream()
                        .filter(timer -> !"none".equals(timer.getId().getTag("error.type")) == isError)
                        .mapToLong(Timer::count)
                        .sum(),
                sum(registry.find("braid.stage.failures").counters().stream().toList()));
    }

    long extraAttemptsOfMicrometer() {
        return sum(List.copyOf(registry.find("braid.task.retries").counters()))
                + sum(List.copyOf(registry.find("braid.task.hedges").counters()));
    }

    private static long sum(List<Counter> counters) {
        return (long) counters.stream().mapToDouble(Counter::count).sum();
    }

    Tally ofOpenTelemetryMetrics() {
        return tally(
                (outcome, isError) -> points("braid.task.duration", HistogramPointData.class).stream()
                        .filter(point -> isTask(point.getAttributes(), outcome, isError))
                        .mapToLong(HistogramPointData::getCount)
                        .sum(),
                sumOfPoints("braid.stage.failures"));
    }

    long extraAttemptsOfOpenTelemetry() {
        return sumOfPoints("braid.task.retries") + sumOfPoints("braid.task.hedges");
    }

    private long sumOfPoints(String name) {
        return points(name, LongPointData.class).stream().mapToLong(LongPointData::getValue).sum();
    }

    private <P> List<P> points(String name, Class<P> type) {
        return metrics.collectAllMetrics().stream()
                .filter(metric -> metric.getName().equals(name))
                .flatMap(metric -> metric.getData().getPoints().stream())
                .map(type::cast)
                .toList();
    }

    private static boolean isTask(Attributes attributes, String outcome, boolean isError) {
        return "work".equals(attributes.get(stringKey("braid.run.name")))
                && outcome.equals(attributes.get(stringKey("braid.task.outcome")))
                && (attributes.get(stringKey("error.type")) != null) == isError;
    }

    Tally ofTaskSpans() {
        return tally(
                (outcome, isError) -> spans.getFinishedSpanItems().stream()
                        .filter(span -> span.getName().equals("work task") && isTask(span.getAttributes(), outcome, isError))
                        .filter(span -> (span.getStatus().getStatusCode() == StatusCode.ERROR) == isError)
                        .count(),
                attribute("import", "braid.stage.failures.parse"));
    }

    Tally ofRunSpans() {
        long exhausted = attribute("work", "braid.run.tasks.exhausted");
        return new Tally(
                attribute("work", "braid.run.tasks.succeeded") - exhausted,
                exhausted,
                attribute("work", "braid.run.tasks.failed"),
                attribute("work", "braid.run.tasks.cancelled"),
                attribute("import", "braid.stage.failures.parse"));
    }

    private long attribute(String span, String key) {
        return spans.getFinishedSpanItems().stream()
                .filter(each -> each.getName().equals(span))
                .map(SpanData::getAttributes)
                .mapToLong(attributes -> Objects.requireNonNullElse(attributes.get(longKey(key)), 0L))
                .sum();
    }

    String progressLine() {
        return progressLine;
    }

    /** Parses the final progress line, such as {@code 40 read, 33 delivered in 8 s; parse: 4 failed; work: 33 done, 3 failed}. */
    Tally ofProgressLine() {
        String work = progressLine.replaceFirst(".*work: ", "");
        return new Tally(
                number(work, "(\\d+) done"),
                number(work, "(\\d+) with retries exhausted"),
                number(work, "(\\d+) failed"),
                number(work, "(\\d+) cancelled"),
                number(progressLine, "parse: (\\d+) failed"));
    }

    private static long number(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
    }

    /** Runs the report's JavaScript on the log and returns the counts that it computes, keyed by name. */
    Map<String, Long> ofReport(Path file) throws Exception {
        Map<String, Long> numbers = new HashMap<>();
        List<String> command = List.of(NodeTests.require("node"), "src/test/page/tally.js", Files.write(file, logLines).toString());
        NodeTests.run(Path.of("."), command, Map.of(), line -> {
            if (line.matches("\\w+=\\d+")) {
                numbers.put(line.substring(0, line.indexOf('=')), Long.valueOf(line.substring(line.indexOf('=') + 1)));
            }
        });
        return numbers;
    }

    @Override
    public void add(long run, String line) {
        logLines.add(line);
    }

    @Override
    public void flush() {}

    @Override
    public int columns() {
        return 200;
    }

    @Override
    public void show(String text) {}

    @Override
    public void print(String text) {
        progressLine = text;
    }
}
