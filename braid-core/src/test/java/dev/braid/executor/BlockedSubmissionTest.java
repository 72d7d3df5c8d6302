package dev.braid.executor;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.internal.host.Host;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A full window blocks submissions to an executor. This can deadlock a library that submits while it holds a lock. Braid must log a
 * warning when that happens.
 */
class BlockedSubmissionTest {

    private static final FanOut CACHE = FanOut.limit(1).withWindow(1).withName("cache");

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    /** Runs {@code submissions} and asserts that warnings are logged at exactly the given times, in seconds. */
    private void assertWarnsAt(List<Long> seconds, FanOut policy, TaskConsumer<ExecutorService, Exception> submissions) {
        Simulation.inFewSchedules(simulation -> {
            List<Long> warnings = new ArrayList<>();
            log.setListener(message -> {
                if (message.startsWith("cache")) {
                    warnings.add(simulation.seconds());
                }
            });

            submissions.accept(policy.executor());
            Simulation.awaitOthers();

            assertThat(warnings).isEqualTo(seconds);
        });
    }

    private static void submit(ExecutorService executor, int... seconds) {
        for (int duration : seconds) {
            var _ = executor.submit(() -> {
                Simulation.sleep(duration);
                return duration;
            });
        }
    }

    @Test
    void a_deadlock_logs_one_warning_that_identifies_the_submitter() {
        assertWarnsAt(List.of(5L), CACHE, executor -> {
            var unlocked = new CountDownLatch(1);
            var _ = executor.submit(() -> {
                unlocked.await();
                return 0;
            });
            FanOut.unlimited().withTimeout(ofHours(1)).withPartialOnDeadline().outcomes(nCopies(50, 0), none -> {
                submit(executor, none);
                return none;
            });
            unlocked.countDown();
        });

        assertThat(log.messages()).anySatisfy(message -> assertThat(message)
                .startsWith("cache: the executor's window of 1 has blocked submissions for 5 s, and no task has finished")
                .contains("BlockedSubmissionTest.submit", "remove withWindow"));
    }

    @Test
    void a_long_wait_is_not_logged_while_tasks_keep_finishing() {
        assertWarnsAt(List.of(), CACHE, executor -> FanOut.unlimited().forEach(nCopies(20, 4), seconds -> submit(executor, seconds)));
    }

    @Test
    void the_grace_period_restarts_when_a_task_finishes() {
        assertWarnsAt(List.of(13L), CACHE.withGrace(ofSeconds(10)), executor -> {
            submit(executor, 3, 60);
            FanOut.unlimited().forEach(nCopies(3, 0), none -> submit(executor, none));
        });
    }

    @Test
    void the_grace_period_does_not_start_before_a_submission_blocks() {
        assertWarnsAt(List.of(35L), CACHE, executor -> {
            submit(executor, 60, 0);
            Simulation.sleep(30);
            submit(executor, 0);
        });
    }

    @Test
    void a_submission_that_times_out_within_the_grace_period_is_not_logged() {
        assertWarnsAt(List.of(), CACHE, executor -> assertThatThrownBy(
                        () -> Context.current().withTimeout(ofSeconds(4)).run(() -> submit(executor, 60, 0, 0)))
                .isInstanceOf(RejectedExecutionException.class));
    }

    @Test
    void the_warning_about_slow_tasks_is_repeated_only_after_the_executor_has_been_idle() {
        assertWarnsAt(List.of(5L, 135L), CACHE, executor -> {
            submit(executor, 10, 10, 10, 10, 10);
            Simulation.sleep(100);
            submit(executor, 10, 10, 10);
        });
    }

    @Test
    void a_warning_about_slow_tasks_does_not_hide_a_later_stall_that_lasts_twice_as_long() {
        assertWarnsAt(List.of(5L, 49L), CACHE, executor -> submit(executor, 10, 19, 3600, 0, 0));
    }

    @Test
    void an_idle_executor_has_no_timer() {
        Simulation.inFewSchedules(_ -> {
            submit(CACHE.withGrace(Duration.ofDays(30)).executor(), 1, 1, 1);
            Simulation.awaitOthers();

            assertThat(((VirtualTimeHost) Host.ofCaller()).pendingTimers()).isZero();
        });
    }
}
