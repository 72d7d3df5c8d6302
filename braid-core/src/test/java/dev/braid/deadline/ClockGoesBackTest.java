package dev.braid.deadline;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Polling;
import dev.braid.support.SkewedHost;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Setting the clock back does not extend any wait or break any timer (P4). */
class ClockGoesBackTest {

    private final SkewedHost host = new SkewedHost();
    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void no_timer_remains() {
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P9_a_deadline_passes_on_time_after_the_clock_has_gone_back() {
        assertThatThrownBy(() -> host.run(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).forEach(List.of(1), task -> {
                    host.advance(ofSeconds(2));
                    host.skew(ofDays(-300));
                    host.advance(ofSeconds(8));
                    untilCancelled();
                })))
                .isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void P9_an_expired_deadline_stays_expired_when_the_clock_goes_back() {
        assertThatThrownBy(() -> host.run(() -> FanOut.limit(1).withTimeout(ofSeconds(10)).forEach(List.of(1, 2), task -> {
                    host.advance(ofSeconds(10));
                    host.skew(ofDays(-300));
                    assertThat(Context.current().isCancelled()).isTrue();
                    attempts.incrementAndGet();
                })))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void P9_a_task_timeout_expires_on_time_after_the_clock_has_gone_back() {
        assertThatThrownBy(() -> host.run(() -> FanOut.limit(1).withTaskTimeout(ofSeconds(10)).forEach(List.of(1), task -> {
                    host.skew(ofDays(-300));
                    host.advance(ofSeconds(10));
                    untilCancelled();
                })))
                .isInstanceOf(TaskTimeoutException.class);
    }

    /** The deadline is converted to a duration when the call starts. From then on, only elapsed time matters. */
    @Test
    void P9_setting_the_wall_clock_does_not_move_the_deadline_of_a_running_call() throws Exception {
        Instant deadline = host.now().plusSeconds(10);

        List<Duration> remainingTimes = host.call(() -> FanOut.limit(1).withDeadline(deadline).map(List.of(1, 2), task -> {
            host.skewWall(task == 1 ? ofDays(-300) : ofDays(900));
            return Context.current().remaining().orElseThrow();
        }));

        assertThat(remainingTimes).containsExactly(ofSeconds(10), ofSeconds(10));
    }

    @Test
    void a_backoff_ends_on_time_after_the_clock_has_gone_back() throws Exception {
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(1).backoff(ofSeconds(10))).withObserver(new Observer() {
            @Override
            public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                Thread.ofVirtual().start(() -> {
                    while (host.nextTimer() == Long.MAX_VALUE) {
                        Polling.pause();
                    }
                    host.skew(ofDays(-300));
                    host.advance(ofSeconds(10));
                });
            }
        });

        List<Integer> results = host.call(() -> policy.map(List.of(1), task -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("no");
            }
            return task;
        }));

        assertThat(results).containsExactly(1);
    }

    @Test
    void a_retry_is_skipped_if_a_clock_jump_leaves_too_little_time_for_its_backoff() {
        FanOut policy = FanOut.limit(1).withTimeout(ofSeconds(60)).withRetry(Retry.times(1).backoff(ofSeconds(10)));

        assertThatThrownBy(() -> host.run(() -> policy.forEach(List.of(1), task -> {
                    host.skew(ofSeconds(55));
                    throw new IOException("no");
                })))
                .isInstanceOf(IOException.class)
                .satisfies(thrown -> assertThat(thrown.getSuppressed())
                        .anySatisfy(why -> assertThat(why).hasMessageContaining("a wait of 10 s would outlast the deadline")));
    }

    @Test
    void a_sleep_ends_on_time_after_the_clock_has_gone_back() throws Exception {
        host.run(() -> {
            Thread.ofVirtual().start(() -> {
                while (host.nextTimer() == Long.MAX_VALUE) {
                    Polling.pause();
                }
                host.skew(ofDays(-300));
                host.advance(ofSeconds(10));
            });
            Context.sleep(ofSeconds(10));
        });

        assertThat(host.nanoTime()).isEqualTo(ofSeconds(10).minusDays(300).toNanos());
    }
}
