package dev.braid.deadline;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import dev.braid.support.SkewedHost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A client that uses the remaining time as its own timeout may throw before Braid's timer fires. Braid then reads the clock to decide
 * whether the task timed out.
 */
class ClientTimeoutTest {

    private static final Duration TIMEOUT = ofSeconds(5);
    private static final FanOut TIMED = FanOut.limit(1).withTaskTimeout(TIMEOUT);

    private final SkewedHost host = new SkewedHost();

    /** Fails after {@code time}, without letting any timer fire. */
    private String giveUpAfter(Duration time) throws IOException {
        host.skew(time);
        throw new IOException("the client gave up");
    }

    private Outcome<String> outcome(FanOut policy, TaskCallable<String, ?> task) throws InterruptedException {
        return host.call(() -> policy.outcomes(List.of("request"), _ -> task.call())).getFirst();
    }

    private Throwable failure(FanOut policy, TaskCallable<String, ?> task) throws InterruptedException {
        return ((Outcome.Failure<String>) outcome(policy, task)).exception();
    }

    static Stream<FanOut> policies() {
        return Stream.of(TIMED, TIMED.withoutInterrupts(), TIMED.withHedge(ofHours(1)), TIMED.withPermits(Permits.of(1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P6_an_exception_thrown_at_the_timeout_is_suppressed_in_a_TaskTimeoutException(FanOut policy) throws InterruptedException {
        Throwable failure = failure(policy, () -> giveUpAfter(TIMEOUT));

        assertThat(failure).isInstanceOf(TaskTimeoutException.class);
        assertThat(failure.getSuppressed()[0]).hasMessage("the client gave up");
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P6_an_exception_just_before_the_timeout_and_the_deadline_is_a_plain_failure(FanOut policy) throws InterruptedException {
        assertThat(failure(policy, () -> giveUpAfter(TIMEOUT.minusNanos(1)))).isInstanceOf(IOException.class);
        assertThat(failure(policy.withTimeout(TIMEOUT), () -> giveUpAfter(TIMEOUT.minusNanos(1)))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P6_an_exception_at_the_deadline_is_a_cancellation(FanOut policy) throws InterruptedException {
        assertThat(outcome(policy.withTimeout(TIMEOUT).withPartialOnDeadline(), () -> giveUpAfter(TIMEOUT)))
                .isInstanceOfSatisfying(Outcome.Cancelled.class, cancelled ->
                        assertThat(cancelled.cause()).hasStackTraceContaining("the client gave up"));
    }

    @Test
    void P9_a_source_that_throws_at_the_deadline_causes_a_DeadlineExceededException() {
        Iterator<String> pages = Stream.<String>generate(() -> {
            host.skew(TIMEOUT);
            throw new IllegalStateException("the client gave up");
        }).iterator();

        assertThatThrownBy(() -> host.call(() -> FanOut.limit(1).withTimeout(TIMEOUT).map(pages, page -> page)))
                .isInstanceOf(DeadlineExceededException.class)
                .hasStackTraceContaining("the client gave up");
    }

    @Test
    void an_exception_at_the_deadline_is_not_offered_to_the_retry_rule() throws InterruptedException {
        List<Throwable> offered = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withTimeout(TIMEOUT).withPartialOnDeadline().withRetry(Retry.times(2).on(offered::add));

        assertThat(outcome(policy, () -> giveUpAfter(TIMEOUT))).isInstanceOf(Outcome.Cancelled.class);
        assertThat(offered).isEmpty();
    }

    static Stream<Arguments> rules() {
        Retry twice = Retry.times(2);
        return Stream.of(
                Arguments.of(twice, 3),
                Arguments.of(twice.onTimeout(), 3),
                Arguments.of(twice.on(IOException.class), 3),
                Arguments.of(twice.onCause(IOException.class), 3),
                Arguments.of(twice.on(thrown -> thrown instanceof IOException), 3),
                Arguments.of(twice.on(IllegalStateException.class), 1),
                Arguments.of(twice.unless(IOException.class), 1),
                Arguments.of(twice.onTimeout().unlessCause(IOException.class), 1),
                Arguments.of(twice.unless(TaskTimeoutException.class), 1),
                // The requested delay would outlast the deadline.
                Arguments.of(twice.delayFrom(IOException.class, _ -> Optional.of(ofHours(2))), 1));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void retry_rules_match_both_the_timeout_and_the_client_exception(Retry retry, int attempts) throws InterruptedException {
        FanOut retrying = FanOut.limit(1).withTimeout(ofHours(1)).withRetry(retry);
        TaskCallable<String, IOException> client = () -> giveUpAfter(TIMEOUT);

        assertThat(outcome(retrying.withTaskTimeout(TIMEOUT), client).attempts()).isEqualTo(attempts);
        assertThat(outcome(retrying.withTaskTimeout(TIMEOUT).withHedge(ofHours(1)), client).attempts())
                .as("attempts with hedging").isEqualTo(attempts);
        assertThat(outcome(retrying, () -> TIMED.call(client)).attempts())
                .as("attempts with the timeout in a nested call").isEqualTo(attempts);
    }

    @Test
    void retry_rules_find_the_client_exception_in_a_serialized_and_wrapped_timeout() throws Exception {
        var bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(failure(TIMED, () -> giveUpAfter(TIMEOUT)));
        var copy = (TaskTimeoutException) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        Outcome<String> outcome = outcome(FanOut.limit(1).withRetry(Retry.times(2).onCause(IOException.class)), () -> {
            throw new ExecutionException(copy);
        });

        assertThat(outcome.attempts()).isEqualTo(3);
    }

    @Test
    void retry_rules_ignore_an_exception_thrown_after_braid_has_cancelled_the_attempt() throws InterruptedException {
        TaskCallable<String, IOException> aborted = () -> {
            host.advance(TIMEOUT);
            throw new IOException("socket closed");
        };

        assertThat(outcome(TIMED.withRetry(Retry.times(2).on(IOException.class)), aborted).attempts()).isEqualTo(1);
        assertThat(outcome(TIMED.withRetry(Retry.times(2).unless(IOException.class)), aborted).attempts()).isEqualTo(3);
    }

    @Test
    void an_error_is_not_mistaken_for_a_client_timeout() throws InterruptedException {
        var error = new LinkageError("a bug");

        assertThat(outcome(TIMED.withRetry(Retry.times(2)), () -> {
            host.skew(TIMEOUT);
            throw error;
        })).isEqualTo(new Outcome.Failure<>(error, 1));
    }
}
