package dev.braid.deadline;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A test stub can create and throw Braid's deadline and timeout exceptions. */
class StubbedTimeoutsTest {

    @Test
    void a_stubbed_deadline_exception_fails_its_task_and_reports_no_progress() throws Exception {
        var exceeded = new DeadlineExceededException("stock: too slow");

        List<Outcome<Object>> outcomes = FanOut.limit(1).withTimeout(ofHours(1)).outcomes(List.of(1), _ -> {
            throw exceeded;
        });

        assertThat(outcomes).containsExactly(new Outcome.Failure<>(exceeded, 1));
        assertThat(exceeded).hasMessage("stock: too slow");
        assertThat(exceeded.getStackTrace()).isNotEmpty();
        assertThat(exceeded.done()).isZero();
        assertThat(exceeded.running()).isEmpty();
        assertThat(exceeded.waiting()).isEmpty();
    }

    @Test
    void a_stubbed_task_timeout_is_retried_like_a_real_one() throws Exception {
        var timeout = new TaskTimeoutException("stock: too slow", ofSeconds(2));
        var attempts = new AtomicInteger();
        FanOut policy = FanOut.limit(1).withTaskTimeout(ofHours(1)).withRetry(Retry.times(2).onTimeout());

        List<Outcome<Object>> outcomes = policy.outcomes(List.of(1), _ -> {
            attempts.incrementAndGet();
            throw timeout;
        });

        assertThat(outcomes).containsExactly(new Outcome.Failure<>(timeout, 3));
        assertThat(attempts).hasValue(3);
        assertThat(timeout).hasMessage("stock: too slow");
        assertThat(timeout.timeout()).isEqualTo(ofSeconds(2));
    }
}
