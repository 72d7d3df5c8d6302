package dev.braid.cli.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Observer.End;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedProcess.Failure;
import dev.braid.cli.trace.EndedProcess.Result;
import dev.braid.cli.trace.EndedRun;
import dev.braid.opentelemetry.Tracing;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.SimpleLogRecordProcessor;
import io.opentelemetry.sdk.testing.exporter.InMemoryLogRecordExporter;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that spans record the outcomes that the command reports, even when the library reports different outcomes for the underlying tasks.
 */
class RunObserverTest {

    private static final Run RUN = new Run(1, "braid run", OptionalInt.of(2), OptionalLong.empty());
    private final Exception stopped = new Exception("stopped by line 1: s3cret");

    /** Outcomes that the library may report. */
    private final Map<String, Outcome<?>> outcomes = Map.of(
            "success", new Outcome.Success<>("done"),
            "failure", new Outcome.Failure<>(stopped),
            "cancelled", new Outcome.Cancelled<>(stopped, Optional.of(new InterruptedException())),
            "unstarted", new Outcome.Cancelled<>(stopped, Optional.empty()));

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final InMemoryLogRecordExporter logs = InMemoryLogRecordExporter.create();
    private final RootSpan root = new RootSpan();
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(root)
                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                    .build())
            .setLoggerProvider(SdkLoggerProvider.builder().addLogRecordProcessor(SimpleLogRecordProcessor.create(logs)).build())
            .build();
    private final RunObserver observer =
            new RunObserver(Tracing.of(sdk).withErrorTypes(CommandFailure::type), Context.root());

    @ParameterizedTest
    @CsvSource({
        "SUCCESS,   success,   success,   UNSET", "SUCCESS,   cancelled, success,   UNSET", "SUCCESS,   unstarted, success,   UNSET",
        "SUCCESS,   failure,   success,   UNSET", "FAILURE,   success,   failure,   ERROR", "FAILURE,   cancelled, failure,   ERROR",
        "FAILURE,   unstarted, failure,   ERROR", "FAILURE,   failure,   failure,   ERROR", "CANCELLED, cancelled, cancelled, UNSET",
        "CANCELLED, failure,   cancelled, UNSET", "CANCELLED, success,   cancelled, UNSET",
    })
    void P6_a_job_span_records_the_outcome_of_the_process(Result result, String taskOutcome, String tracedOutcome, StatusCode code) {
        OfRun run = observer.observe(RUN);

        end(run.taskStarted(new Task(RUN, 0, Duration.ZERO)), result, outcome(taskOutcome));

        SpanData job = only(spans.getFinishedSpanItems());
        assertThat(job.getStatus().getStatusCode()).isEqualTo(code);
        assertThat(job.getAttributes().get(AttributeKey.stringKey("braid.task.outcome"))).isEqualTo(tracedOutcome);
        assertThat(job.getAttributes().get(AttributeNames.ERROR_TYPE)).isEqualTo(result == Result.FAILURE ? "3" : null);
    }

    @Test
    void a_job_span_records_the_task_outcome_if_no_process_was_started() {
        OfRun run = observer.observe(RUN);

        run.taskStarted(new Task(RUN, 0, Duration.ZERO)).ended(outcome("unstarted"), Duration.ZERO);

        assertThat(only(spans.getFinishedSpanItems()).getAttributes().get(AttributeKey.stringKey("braid.task.outcome"))).isEqualTo("cancelled");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
        "0   | COMPLETED         |            | UNSET | ''            | -",
        "1   | COMPLETED         |            | ERROR | exit status 1 | 1",
        "1   | COMPLETED         | no more    | ERROR | exit status 1 | 1",
        "1   | FAILED            | disk full  | ERROR | disk full     | 1",
        "124 | DEADLINE_EXCEEDED | time is up | ERROR | time is up    | timeout",
        "130 | CANCELLED         | stopped    | UNSET | ''            | -",
        "141 | CANCELLED         | no reader  | UNSET | ''            | -",
    })
    void the_exit_status_determines_the_status_of_the_run_span(
            int status, End end, String reason, StatusCode code, String description, String type) {
        observer.observe(RUN).ended(summary(End.FAILED, Optional.of(stopped)));

        end(new EndedRun(status, end, reason == null ? "" : reason, 3, 2, 1, OptionalLong.of(7), Optional.empty()));

        SpanData run = only(spans.getFinishedSpanItems());
        assertThat(run.getStatus().getStatusCode()).isEqualTo(code);
        assertThat(run.getStatus().getDescription()).isEqualTo(description);
        assertThat(run.getAttributes().get(AttributeNames.ERROR_TYPE)).isEqualTo(type);
        assertThat(run.getAttributes().get(AttributeKey.stringKey("braid.run.end"))).isEqualToIgnoringCase(end.name());
        assertThat(List.of("succeeded", "failed", "cancelled", "not_started"))
                .extracting(count -> run.getAttributes().get(AttributeKey.longKey("braid.run.tasks." + count)))
                .containsExactly(3L, 2L, 1L, 7L);
    }

    @ParameterizedTest
    @EnumSource(value = End.class, names = {"FAILED", "CANCELLED"})
    void P2_the_run_span_records_the_job_failure_that_stopped_the_run(End libraryEnd) {
        OfRun run = observer.observe(RUN);
        end(run.taskStarted(new Task(RUN, 0, Duration.ZERO)), Result.FAILURE, outcome("success"));
        run.ended(summary(libraryEnd, Optional.of(stopped)));

        end(new EndedRun(1, End.FAILED, "stopped by line 1: s3cret", 0, 1, 0, OptionalLong.empty(), Optional.of(ended(Result.FAILURE))));

        SpanData ended = spans.getFinishedSpanItems().getLast();
        assertThat(ended.getName()).isEqualTo("braid run");
        assertThat(ended.getStatus().getDescription()).isEqualTo("line 1: exit status 3\nno such host");
        assertThat(ended.getAttributes().get(AttributeNames.ERROR_TYPE)).isEqualTo("3");
        assertThat(ended.getAttributes().get(AttributeKey.longKey("braid.run.tasks.not_started"))).isNull();
        assertThat(ended.getAttributes().get(AttributeKey.stringKey("braid.run.end"))).isEqualTo("failed");
        assertThat(logs.getFinishedLogRecordItems()).extracting(LogRecordData::getEventName).containsExactly("braid.task.exception");
    }

    @Test
    void the_last_attempt_determines_the_outcome_of_a_retried_job() throws Exception {
        var results = new ArrayDeque<>(List.of(Result.FAILURE, Result.FAILURE, Result.SUCCESS));

        FanOut.limit(1).withRetry(Retry.times(3)).withObserver(observer).forEach(List.of(1), _ -> {
            Result result = results.remove();
            observer.processEnded(ended(result));
            if (result == Result.FAILURE) {
                throw stopped;
            }
        });

        SpanData job = only(spans.getFinishedSpanItems());
        assertThat(job.getStatus().getStatusCode()).isEqualTo(StatusCode.UNSET);
        assertThat(job.getAttributes().get(AttributeKey.stringKey("braid.task.outcome"))).isEqualTo("success");
        assertThat(job.getAttributes().get(AttributeKey.longKey("braid.task.attempts"))).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failure", "cancelled", "unstarted"})
    void the_cancellation_reason_does_not_leak_the_input_of_another_job(String taskOutcome) {
        OfRun run = observer.observe(RUN);

        end(run.taskStarted(new Task(RUN, 0, Duration.ZERO)), Result.CANCELLED, outcome(taskOutcome));

        assertThat(logs.getFinishedLogRecordItems()).singleElement().satisfies(log ->
                assertThat(log.getAttributes().get(AttributeKey.stringKey("braid.cause.message"))).isEqualTo("the run was stopped"));
    }

    @ParameterizedTest
    @EnumSource(End.class)
    void a_run_that_was_not_started_has_no_span(End end) {
        end(new EndedRun(1, end, "", 0, 0, 0, OptionalLong.empty(), Optional.empty()));

        assertThat(spans.getFinishedSpanItems()).isEmpty();
    }

    private void end(OfTask task, Result result, Outcome<?> outcome) {
        Propagator.Restore outer = task.enter();
        observer.processEnded(ended(result));
        outer.restore();
        task.ended(outcome, Duration.ZERO);
    }

    private static EndedProcess ended(Result result) {
        Optional<Failure> failure = Optional.of(new Failure("3", "exit status 3", "", List.of("no such host"), Optional.empty()))
                .filter(_ -> result == Result.FAILURE);
        return new EndedProcess(1, List.of("sh"), Optional.empty(), OptionalInt.empty(), Optional.empty(), result, failure);
    }

    private void end(EndedRun run) {
        observer.runEnded(run, root.get().map(Span.class::cast));
    }

    private Outcome<?> outcome(String name) {
        return Objects.requireNonNull(outcomes.get(name), name);
    }

    private static Summary summary(Observer.End end, Optional<Throwable> cause) {
        return new Summary(0, 0, 0, OptionalLong.empty(), Duration.ZERO, end, cause);
    }

    private static SpanData only(List<SpanData> all) {
        assertThat(all).hasSize(1);
        return all.getFirst();
    }
}
