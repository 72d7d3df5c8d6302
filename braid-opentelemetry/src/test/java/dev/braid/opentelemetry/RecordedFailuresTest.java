package dev.braid.opentelemetry;

import static java.time.Duration.ofMillis;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a failure is recorded only once, even though it propagates from an attempt to its task, its run, and the enclosing task. */
class RecordedFailuresTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    private static final List<Integer> ONE = List.of(1);

    private final Tracing tracing = Tracing.of(SDK.getOpenTelemetry(), ExceptionSignal.LOGS, System::nanoTime);
    private final FanOut crawl = FanOut.limit(1).withName("crawl").withObserver(tracing);
    private final FanOut pages = FanOut.limit(1).withName("pages").withObserver(tracing);

    /** Returns a line for each recorded exception, with the log record's severity and event name, the span name, and the message. */
    private static List<String> recorded() {
        Map<String, String> names = SDK.getSpans().stream().collect(toMap(SpanData::getSpanId, SpanData::getName));
        return SDK.getLogRecords().stream()
                .filter(log -> String.valueOf(log.getEventName()).endsWith("exception"))
                .map(log -> log.getSeverity() + " " + log.getEventName() + " in " + names.get(log.getSpanContext().getSpanId()) + ": "
                        + log.getAttributes().asMap().entrySet().stream()
                                .filter(attribute -> attribute.getKey().getKey().equals("exception.message"))
                                .map(attribute -> attribute.getValue().toString())
                                .findAny()
                                .orElse(""))
                .toList();
    }

    private static void assertAllAreErrors(int spans) {
        assertThat(SDK.getSpans()).hasSize(spans).allSatisfy(span -> {
            assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
            assertThat(span.getAttributes().get(SpanNames.ERROR_TYPE)).isNotNull();
        });
    }

    private static void expectFailure(Class<? extends Throwable> type, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(type);
    }

    @Test
    void a_task_failure_that_fails_the_run_is_recorded_only_in_the_task_span() {
        expectFailure(IOException.class, () -> crawl.forEach(ONE, task -> {
            throw new IOException("disk on fire");
        }));

        assertThat(recorded()).containsExactly("ERROR braid.task.exception in crawl task: disk on fire");
        assertAllAreErrors(2);
    }

    @Test
    void retried_attempts_are_recorded_as_warnings_and_the_last_attempt_as_the_task_error() {
        var attempts = new AtomicInteger();

        expectFailure(IOException.class, () -> crawl.withRetry(Retry.times(2)).forEach(ONE, task -> {
            throw new IOException("no " + attempts.incrementAndGet());
        }));

        assertThat(recorded()).containsExactly(
                "WARN braid.attempt.exception in crawl attempt: no 1",
                "WARN braid.attempt.exception in crawl attempt: no 2",
                "ERROR braid.task.exception in crawl attempt: no 3");
        assertAllAreErrors(5);
    }

    @Test
    void an_exception_thrown_by_several_attempts_is_recorded_as_one_warning_and_one_error() {
        var full = new IOException("disk full");

        expectFailure(IOException.class, () -> crawl.withRetry(Retry.times(2)).forEach(ONE, task -> {
            throw full;
        }));

        assertThat(recorded()).containsExactly(
                "WARN braid.attempt.exception in crawl attempt: disk full", "ERROR braid.task.exception in crawl attempt: disk full");
        assertAllAreErrors(5);
    }

    @Test
    void two_failed_hedged_attempts_are_recorded_as_one_warning_and_one_task_error() {
        var both = new CountDownLatch(2);

        expectFailure(IOException.class, () -> crawl.withHedge(ofMillis(1)).forEach(ONE, task -> {
            both.countDown();
            both.await();
            throw new IOException("disk on fire");
        }));

        assertThat(recorded()).containsExactlyInAnyOrder(
                "WARN braid.attempt.exception in crawl attempt: disk on fire",
                "ERROR braid.task.exception in crawl attempt: disk on fire");
    }

    @Test
    void a_failure_in_a_nested_run_is_recorded_only_in_the_nested_task_span() {
        expectFailure(IOException.class, () -> crawl.forEach(ONE, site -> pages.forEach(ONE, page -> {
            throw new IOException("disk on fire");
        })));

        assertThat(recorded()).containsExactly("ERROR braid.task.exception in pages task: disk on fire");
        assertAllAreErrors(4);
    }

    @Test
    void a_timeout_of_a_nested_run_is_recorded_only_in_the_nested_run_span() {
        expectFailure(DeadlineExceededException.class, () -> crawl.forEach(
                ONE, site -> pages.withTimeout(ofMillis(1)).forEach(ONE, page -> new CountDownLatch(1).await())));

        assertThat(recorded()).singleElement().asString().startsWith("ERROR braid.run.exception in pages: pages: deadline of 1 ms passed");
    }

    @Test
    void an_exception_that_no_task_threw_is_recorded_in_the_run_span() {
        expectFailure(IOException.class, () -> crawl.<IOException>scopeRun(scope -> {
            throw new IOException("no route");
        }));

        assertThat(recorded()).containsExactly("ERROR braid.run.exception in crawl: no route");
    }

    @Test
    void an_exception_thrown_in_two_separate_runs_is_recorded_twice() {
        var full = new IOException("disk full");

        for (int i = 0; i < 2; i++) {
            expectFailure(IOException.class, () -> crawl.forEach(ONE, task -> {
                throw full;
            }));
        }

        assertThat(recorded()).hasSize(2);
    }

    @Test
    void a_propagating_exception_is_recorded_as_a_span_event_only_once() {
        FanOut policy = FanOut.limit(1).withObserver(Tracing.of(SDK.getOpenTelemetry(), ExceptionSignal.LOGS_AND_SPANS, System::nanoTime));

        expectFailure(IOException.class, () -> policy.forEach(ONE, site -> policy.withRetry(Retry.times(1)).forEach(ONE, page -> {
            throw new IOException("disk on fire");
        })));

        assertThat(SDK.getSpans()).flatMap(SpanData::getEvents).hasSize(2);
        assertThat(recorded()).hasSize(2);
    }
}
