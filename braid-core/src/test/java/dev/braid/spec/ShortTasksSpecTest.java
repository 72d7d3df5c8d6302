package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.support.Polling;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The concurrency limit and cancellation still work when threads claim short tasks in batches (P3, P8, P10). */
@Tag("slow")
class ShortTasksSpecTest {

    private static final int SHORT = 10_000;

    static Stream<Combination> limited() {
        return Combination.runningAllTasks().filter(combination -> combination.limit() <= 64);
    }

    static Stream<Combination> parallel() {
        return Combination.failFastLimited().filter(combination -> combination.limit() > 1);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFastLimited")
    void P3_a_failure_after_many_short_tasks_stops_the_rest(Combination combination) {
        var startedAfter = new AtomicInteger();

        Throwable thrown = catchThrowable(() -> combination.run(2 * SHORT, task -> {
            if (task == SHORT) {
                throw new IOException("disk on fire");
            }
            if (task > SHORT) {
                startedAfter.incrementAndGet();
                untilCancelled();
            }
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class).hasMessage("disk on fire");
        assertThat(startedAfter).hasValueLessThanOrEqualTo(combination.limit());
    }

    @ParameterizedTest
    @MethodSource("parallel")
    void P3_no_more_tasks_are_claimed_once_the_failure_is_visible(Combination combination) {
        var startedBefore = new AtomicInteger(-1);
        var started = new AtomicInteger();
        var bothStarted = new CountDownLatch(2);

        Throwable thrown = catchThrowable(
                () -> combination.run(combination.policy().withoutInterrupts(), 5 * SHORT, task -> {
                    started.incrementAndGet();
                    if (task <= 1) {
                        bothStarted.countDown();
                        bothStarted.await();
                    }
                    if (task == 0) {
                        while (!Context.current().isCancelled()) {
                            Polling.pause();
                        }
                        startedBefore.set(started.get());
                    } else if (task == 1) {
                        throw new IOException("disk on fire");
                    }
                    return task;
                }));

        assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class);
        assertThat(started.get() - startedBefore.get())
                .as("tasks started after the failure became visible")
                .isLessThan(combination.limit());
    }

    @ParameterizedTest
    @MethodSource("limited")
    void P8_P10_concurrency_still_matches_the_limit_after_many_short_tasks(Combination combination)
            throws Exception {
        int limit = combination.limit();
        int meetings = 5;
        // Use one barrier per group of tasks. With a shared barrier, a task that starts late would wait for tasks outside the result
        // window, and those tasks cannot start.
        List<CyclicBarrier> barriers = Stream.generate(() -> new CyclicBarrier(limit)).limit(meetings).toList();
        var running = new AtomicInteger();
        var maxRunning = new AtomicInteger();

        combination.run(SHORT + meetings * limit, task -> {
            maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            if (task >= SHORT) {
                barriers.get((task - SHORT) / limit).await();
            }
            running.decrementAndGet();
            return task;
        });

        // With forComputing(), threads claim batches beyond the limit. If all running tasks block, the earliest claimed task must still
        // start, so concurrency can exceed the limit.
        if (combination.computing()) {
            assertThat(maxRunning.get()).isBetween(limit, 2 * limit - 1);
        } else {
            assertThat(maxRunning).hasValue(limit);
        }
    }
}
