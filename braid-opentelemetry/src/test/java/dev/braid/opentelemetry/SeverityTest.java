package dev.braid.opentelemetry;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a failure is logged as a warning if the Braid call handles it, and as an error if the call throws it. */
class SeverityTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final List<Integer> TWO = List.of(0, 1);

    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry());

    static List<Named<TaskConsumer<FanOut, Exception>>> handled() {
        return List.of(
                named("optional part", p -> p.parts(page -> page.optional("a", () -> fetch(0)).or(1))),
                named("retried optional part", p -> p.withRetry(Retry.times(1)).parts(page -> page.optional("a", () -> fetch(0)).or(1))),
                named("late optional part", p -> p.parts(page -> page.optional("a", () -> hang()).or(1))),
                named("call in an optional part", p -> p.parts(page -> page.optional("a", () -> p.call(() -> fetch(0))).or(1))),
                named("outcomes", p -> p.outcomes(TWO, i -> fetch(i))),
                named("tolerating", p -> p.tolerating(1).map(TWO, i -> fetch(i))),
                named("tolerating a fraction", p -> p.toleratingFraction(0.5).map(TWO, i -> fetch(i))),
                named("tolerating scope", p -> p.toleratingAll().<IOException>scopeRun(scope -> scope.fork(() -> fetch(0)))),
                named("first success", p -> p.firstSuccess(TWO, i -> fetch(i))),
                named("pipeline", p -> Pipeline.from(TWO).parallel(p, i -> fetch(i)).outcomes().toList()),
                named("partial outcomes", p -> p.withPartialOnDeadline().outcomes(TWO, _ -> hang())),
                named("call in a partial scope", p -> p.withPartialOnDeadline()
                        .<Exception>scopeRun(scope -> scope.fork(() -> p.withTimeout(ofSeconds(99)).call(() -> hang())))),
                named("call in a retried task", p -> {
                    var attempts = new AtomicInteger();
                    p.withRetry(Retry.times(1)).call(() -> p.call(() -> fetch(attempts.getAndIncrement())));
                }));
    }

    static List<Named<TaskConsumer<FanOut, Exception>>> thrown() {
        return List.of(
                named("required part", p -> p.parts(page -> page.required("a", () -> fetch(0)).get())),
                named("late required part", p -> p.parts(page -> page.required("a", () -> hang()).get())),
                named("too many failures", p -> p.tolerating(1).map(TWO, _ -> fetch(0))),
                named("no success", p -> p.firstSuccess(TWO, _ -> fetch(0))),
                named("pipeline", p -> Pipeline.from(TWO).parallel(p, i -> fetch(i)).toList()),
                named("late outcomes", p -> p.outcomes(TWO, _ -> hang())),
                named("form without partial results", p -> p.withPartialOnDeadline().map(TWO, _ -> hang())),
                named("call in a late task", p -> p.call(() -> p.withTimeout(ofSeconds(99)).call(() -> hang()))),
                named("call in the last attempt", p -> p.withRetry(Retry.times(1)).call(() -> p.call(() -> fetch(0)))));
    }

    @ParameterizedTest
    @MethodSource("handled")
    void a_call_that_handles_a_failure_logs_only_warnings(TaskConsumer<FanOut, Exception> call) throws Exception {
        run(tracing, call);

        assertThat(severities()).containsOnly(Severity.WARN);
    }

    @ParameterizedTest
    @MethodSource("handled")
    void a_handled_failure_is_not_logged_as_an_error_when_task_spans_are_disabled(TaskConsumer<FanOut, Exception> call) throws Exception {
        run(tracing.withoutTaskSpans(), call);

        assertThat(severities()).doesNotContain(Severity.ERROR);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void a_call_that_throws_logs_one_error(TaskConsumer<FanOut, Exception> call) {
        assertThatThrownBy(() -> run(tracing, call))
                .isInstanceOfAny(IOException.class, FanOutException.class, DeadlineExceededException.class);

        assertThat(severities()).containsOnlyOnce(Severity.ERROR);
    }

    @Test
    void a_failure_is_logged_as_an_error_if_the_tolerance_is_zero() {
        assertThatThrownBy(() -> run(tracing, p -> p.tolerating(0).map(TWO, i -> fetch(i)))).isInstanceOf(IOException.class);

        assertThat(severities()).containsExactly(Severity.ERROR);
    }

    private static void run(Tracing tracing, TaskConsumer<FanOut, Exception> call) throws Exception {
        VirtualTime.run(() -> call.accept(FanOut.limit(1).withTimeout(ofSeconds(60)).withObserver(tracing)));
    }

    private static int fetch(int page) throws IOException {
        if (page == 0) {
            throw new IOException("no page 0");
        }
        return page;
    }

    private static int hang() throws InterruptedException {
        new CountDownLatch(1).await();
        return 0;
    }

    private static List<Severity> severities() {
        return SDK.getLogRecords().stream()
                .filter(log -> String.valueOf(log.getEventName()).endsWith("exception"))
                .map(LogRecordData::getSeverity)
                .toList();
    }
}
