package dev.braid.retention;

import static dev.braid.retention.Elements.FOUR;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.micrometer.MicrometerMetrics;
import dev.braid.micrometer.MicrometerObservations;
import dev.braid.opentelemetry.Metrics;
import dev.braid.opentelemetry.Tracing;
import dev.braid.slf4j.MdcObserver;
import dev.braid.test.RecordingObserver;
import dev.braid.view.EmbeddedPage;
import dev.braid.view.LivePage;
import dev.braid.view.Report;
import dev.braid.view.Trace;
import dev.braid.view.internal.live.LineStore;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.terminal.Glyphs;
import dev.braid.view.internal.terminal.ProgressForm;
import dev.braid.view.internal.terminal.ProgressLine;
import dev.braid.view.internal.terminal.StatusLine;
import dev.braid.view.internal.terminal.Style;
import dev.braid.view.internal.terminal.TerminalProgress;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Programs that attach each observer and view to one endless run, and to an endless series of short runs. Some tasks fail and are retried,
 * and every task has a distinct key.
 */
final class ObserverPrograms {

    private static final FanOut POLICY =
            FOUR.toleratingAll().withRetry(Retry.times(1).backoff(ofNanos(1))).<Long>withLimitPer(number -> number, 1);

    private ObserverPrograms() {}

    static List<Program> all(Path directory) {
        return Stream.of(
                        both("Micrometer metrics", () -> new MicrometerMetrics(new SimpleMeterRegistry())),
                        both("Micrometer observations", ObserverPrograms::observations),
                        both("OpenTelemetry metrics", () ->
                                Metrics.of(SdkMeterProvider.builder().registerMetricReader(InMemoryMetricReader.create()).build())),
                        both("OpenTelemetry tracing", () -> Tracing.of(OpenTelemetrySdk.builder().build())),
                        both("MDC", MdcObserver::new),
                        both("Trace", () -> Trace.toFile(directory.resolve("trace.json"))),
                        both("Report", () -> Report.toFile(directory.resolve("report.html"))),
                        both("progress bar", () -> recording(progressBar())),
                        List.of(
                                // Use a small store, because a real dashboard would take far too long to reach its size limit.
                                longRun("dashboard", () -> recording(RunLog.begin(new LineStore(20_000), ZERO))),
                                shortRuns("EmbeddedPage", ObserverPrograms::fullDashboard),
                                shortRuns("LivePage", LivePage::open),
                                longRun("RecordingObserver", RecordingObserver::new).growing()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Program> both(String name, Callable<Observer> observer) {
        return List.of(longRun(name, observer), shortRuns(name, observer));
    }

    private static Program longRun(String name, Callable<Observer> observer) {
        return Program.flat(name + ", one run", feed ->
                observe(observer.call(), policy -> policy.forEach(feed.iterator(), Elements::failEveryFourth)));
    }

    private static Program shortRuns(String name, Callable<Observer> observer) {
        return Program.flat(name + ", a run per element", feed -> observe(observer.call(), policy ->
                FOUR.forEach(feed.iterator(), number -> policy.forEach(List.of(number), Elements::failEveryFourth))));
    }

    private static void observe(Observer observer, TaskConsumer<FanOut, Exception> program) throws Exception {
        try (AutoCloseable _ = observer instanceof AutoCloseable closeable ? closeable : null) {
            program.accept(POLICY.withObserver(observer));
        }
    }

    /** Returns a dashboard whose history of finished runs is already full. */
    private static Observer fullDashboard() throws InterruptedException {
        var page = new EmbeddedPage();
        for (long run = 0; run < 1_000; run++) {
            POLICY.withObserver(page).forEach(List.of(run), Elements::failEveryFourth);
        }
        page.linesAfter(0);
        return page;
    }

    private static Observer observations() {
        var registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(_ -> true);
        return new MicrometerObservations(registry);
    }

    private static Observer recording(RunView view) {
        return new Recorder(ofMillis(20), List.of(view));
    }

    /** Returns the view that {@code Progress.toTerminal()} uses when a terminal is attached. */
    private static RunView progressBar() {
        var terminal = new StatusLine() {
            @Override
            public int columns() {
                return 80;
            }

            @Override
            public void show(String text) {}

            @Override
            public void print(String text) {}
        };
        return new TerminalProgress(terminal, ProgressForm.REDRAWN, new ProgressLine(Style.PLAIN, Glyphs.ASCII), _ -> "", System::nanoTime);
    }
}
