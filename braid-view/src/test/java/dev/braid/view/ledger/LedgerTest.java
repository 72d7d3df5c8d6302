package dev.braid.view.ledger;

import static dev.braid.view.ledger.Ledger.Step.HANG;
import static dev.braid.view.ledger.Ledger.Step.RETURN;
import static dev.braid.view.ledger.Ledger.Step.RETURN_BUSY;
import static dev.braid.view.ledger.Ledger.Step.THROW;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.view.ledger.Ledger.Script;
import dev.braid.view.ledger.Ledger.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Micrometer, OpenTelemetry, the progress line and the report all agree with a ledger that the tasks keep. */
@Tag("slow")
class LedgerTest {

    private static final List<Integer> ROWS = IntStream.range(0, 40).boxed().toList();
    private static final FanOut WORK = FanOut.limit(4).withName("work").withWindow(40);
    private static final Retry STRICT_RETRY = Retry.times(2).backoff(ofSeconds(1)).onResult(Integer.valueOf(Ledger.BUSY)::equals);
    private static final Retry RETRY = STRICT_RETRY.returningLastResult();

    @TempDir
    Path directory;

    enum Form {
        MAP,
        PIPELINE,

        /** Every tenth row fails upstream, and {@code dropFailed} handles the failures of both stages. */
        DROPPING,

        /** Like {@link #DROPPING}, but {@code recover} handles the failures. */
        RECOVERING,

        /** Like {@link #DROPPING}, but the sink is {@code forEachOnCaller}. */
        ON_CALLER,

        /** The tasks are those of {@code forEach(policy, consumer)}. Every tenth row fails upstream, and is dropped. */
        PARALLEL_SINK
    }

    /**
     * A test scenario, which is run with every {@link Form} that supports it.
     *
     * @param isBusyFailure whether the policy fails a task whose retries are exhausted
     * @param ofMap the expected tally for {@code map}, which verifies that the scenario behaves as intended
     */
    record Scenario(FanOut policy, boolean isBusyFailure, Tally ofMap, Script script) {

        /** Returns whether the scenario is about rejected results, which a consumer cannot return. */
        boolean needsResults() {
            return isBusyFailure || ofMap.exhausted() > 0;
        }
    }

    private static Named<Scenario> scenario(String name, FanOut policy, Tally ofMap, Script script) {
        return Named.of(name, new Scenario(policy, false, ofMap, script));
    }

    static Stream<Arguments> table() {
        FanOut tolerant = WORK.toleratingAll();
        FanOut adaptive = WORK.withRetry(RETRY).withPermits(Permits.adaptive(4, 8)); // so that the last result is tested too
        Script outage = (row, attempt) -> row % 8 == 1 || (row % 8 == 2 && attempt < 3) ? RETURN_BUSY : RETURN;
        return Stream.of(
                        scenario("no failures", WORK, new Tally(40, 0, 0, 0, 0), (_, _) -> RETURN),
                        scenario("tolerated failures", tolerant, new Tally(35, 0, 5, 0, 0), (row, _) -> row % 8 == 1 ? THROW : RETURN),
                        scenario("retried exceptions", tolerant.withRetry(RETRY), new Tally(30, 0, 10, 0, 0),
                                (row, attempt) -> attempt <= row % 4 ? THROW : RETURN),
                        scenario("exhausted retries", adaptive, new Tally(35, 5, 0, 0, 0), outage),
                        scenario("total outage", adaptive, new Tally(0, 40, 0, 0, 0), (_, _) -> RETURN_BUSY),
                        Named.of("failing when exhausted",
                                new Scenario(tolerant.withRetry(STRICT_RETRY), true, new Tally(35, 0, 5, 0, 0), outage)),
                        scenario("hedges", WORK.withHedge(ofSeconds(2)), new Tally(40, 0, 0, 0, 0),
                                (row, attempt) -> row % 8 == 1 && attempt == 1 ? HANG : RETURN),
                        scenario("task timeouts", tolerant.withTaskTimeout(ofSeconds(2)).withRetry(RETRY), new Tally(35, 0, 5, 0, 0),
                                (row, attempt) -> row % 8 == 1 || (row % 8 == 2 && attempt == 1) ? HANG : RETURN),
                        scenario("cancellation by a failure", WORK, new Tally(8, 0, 1, 3, 0), (row, _) -> row == 8 ? THROW : RETURN),
                        scenario("cancellation by the deadline", WORK.withTimeout(ofSeconds(60)), new Tally(38, 0, 0, 2, 0),
                                (row, _) -> row % 20 == 1 ? HANG : RETURN))
                .flatMap(scenario -> Stream.of(Form.values())
                        .filter(form -> form != Form.PARALLEL_SINK || !scenario.getPayload().needsResults())
                        .map(form -> Arguments.of(scenario, form)));
    }

    private static Telemetry run(Scenario scenario, Form form, Ledger ledger) throws InterruptedException {
        var telemetry = new Telemetry();
        FanOut policy = telemetry.observe(scenario.policy);
        TaskFunction<Integer, Integer, IOException> work = row -> {
            telemetry.update();
            return ledger.work(row);
        };
        boolean handles = form != Form.MAP && form != Form.PIPELINE;
        Pipeline<Integer> parsed = Pipeline.from(ROWS)
                .map(row -> ledger.parse(row, handles && row % 10 == 3))
                .named("parse")
                .under(telemetry.observe(FanOut.unlimited().withName("import")));
        Pipeline<Integer> rows = parsed.parallel(policy, work);
        try {
            switch (form) {
                case MAP -> policy.map(ROWS, work);
                case PIPELINE -> rows.count();
                case DROPPING -> rows.dropFailed(_ -> {}).count();
                case RECOVERING -> rows.recover(_ -> -1).count();
                case ON_CALLER -> rows.dropFailed(_ -> {}).forEachOnCaller(_ -> {});
                case PARALLEL_SINK -> parsed.dropFailed(_ -> {}).forEach(policy, work::apply);
            }
        } catch (IOException | FanOutException | DeadlineExceededException e) {
            assertThat(ledger.tally(false).cancelled()).as("tasks cancelled by %s", e).isPositive();
        }
        return telemetry;
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("table")
    void every_observer_reports_the_outcome_counts_that_the_tasks_recorded(Scenario scenario, Form form) throws Exception {
        var ledger = new Ledger(scenario.script);

        Telemetry telemetry = VirtualTime.withSeed(1).call(() -> run(scenario, form, ledger));

        Tally truth = ledger.tally(scenario.isBusyFailure);
        if (form == Form.MAP) {
            assertThat(truth).isEqualTo(scenario.ofMap);
        }
        assertThat(telemetry.ofMicrometer()).as("Micrometer").isEqualTo(truth);
        assertThat(telemetry.ofOpenTelemetryMetrics()).as("OpenTelemetry metrics").isEqualTo(truth);
        assertThat(telemetry.ofTaskSpans()).as("task spans").isEqualTo(truth);
        assertThat(telemetry.ofRunSpans()).as("run spans").isEqualTo(truth);
        assertThat(telemetry.ofProgressLine()).as("progress line").isEqualTo(truth);
        assertThat(telemetry.extraAttemptsOfMicrometer()).isEqualTo(ledger.extraAttempts());
        assertThat(telemetry.extraAttemptsOfOpenTelemetry()).isEqualTo(ledger.extraAttempts());
        Map<String, Long> report = telemetry.ofReport(directory.resolve("log"));
        assertThat(report).as("report").containsAllEntriesOf(Map.of(
                "succeeded", truth.succeeded(),
                "exhausted", truth.exhausted(),
                "failed", truth.failed(),
                "cancelled", truth.cancelled(),
                "upstream", truth.upstream(),
                "listed", truth.failed() + truth.exhausted()));
        assertThat(report.getOrDefault("retriedWell", 0L) + report.getOrDefault("hedgeWon", 0L)).isEqualTo(ledger.succeededLater());
    }

    @ParameterizedTest
    @EnumSource(names = {"RETURN", "THROW", "HANG"})
    void every_observer_reports_the_same_for_forEachOnCaller_as_for_forEach(Step atRowEight) throws Exception {
        assertThat(reportedFor(Pipeline::forEachOnCaller, atRowEight)).isEqualTo(reportedFor(Pipeline::forEach, atRowEight));
    }

    private interface Sink {
        void run(Pipeline<Integer> rows, TaskConsumer<Integer, IOException> consumer) throws InterruptedException;
    }

    private static List<Object> reportedFor(Sink sink, Step atRowEight) throws InterruptedException {
        var ledger = new Ledger((row, _) -> row == 8 ? atRowEight : RETURN);
        return VirtualTime.withSeed(1).call(() -> {
            var telemetry = new Telemetry();
            Pipeline<Integer> rows = Pipeline.from(ROWS)
                    .map(row -> ledger.parse(row, row % 10 == 3))
                    .named("parse")
                    .dropFailed(_ -> {})
                    .under(telemetry.observe(WORK.withTimeout(ofSeconds(60))));

            Throwable thrown = catchThrowable(() -> sink.run(rows, row -> {
                telemetry.update();
                ledger.work(row);
            }));

            assertThat(thrown == null).isEqualTo(atRowEight == RETURN);
            return List.of(
                    String.valueOf(thrown),
                    telemetry.ofMicrometer(),
                    telemetry.ofOpenTelemetryMetrics(),
                    telemetry.ofTaskSpans(),
                    telemetry.ofRunSpans(),
                    telemetry.progressLine());
        });
    }
}
