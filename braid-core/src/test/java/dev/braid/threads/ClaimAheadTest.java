package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Threads that compute claim and pull many short tasks at once. Then tasks, or the source, wait after all. */
class ClaimAheadTest {

    private static final int LIMIT = 3;

    /** Enough for threads to learn that tasks are short. */
    private static final int SHORT = 200;

    private final List<Integer> tasks = IntStream.range(0, SHORT + 100).boxed().toList();

    /** In real time, since threads start at once in virtual time. */
    @Test
    void P10_without_a_limit_all_tasks_may_wait_for_each_other() throws Exception {
        int quick = 100_000;
        int waiting = 1_000;
        var missing = new CountDownLatch(waiting);

        FanOut.unlimited().forComputing().forEach(IntStream.range(0, quick + waiting).boxed().toList(), task -> {
            if (task >= quick) {
                missing.countDown();
                missing.await();
            }
        });

        assertThat(missing.getCount()).isZero();
    }

    @Test
    void P8_less_than_twice_as_many_tasks_run_as_the_limit_says_when_all_wait() {
        Simulation.inManySchedules(_ -> {
            var running = new AtomicInteger();
            var maxRunning = new AtomicInteger();

            FanOut.limit(LIMIT).forComputing().forEach(tasks, task -> {
                if (task >= SHORT) {
                    maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                    Simulation.sleep(1);
                    running.decrementAndGet();
                }
            });

            assertThat(maxRunning).hasValueLessThan(2 * LIMIT);
        });
    }

    @Test
    void P4_an_element_reaches_its_task_while_the_source_waits_for_that() {
        Simulation.inManySchedules(_ -> {
            List<CountDownLatch> processed = tasks.stream().map(_ -> new CountDownLatch(1)).toList();

            long elements = Pipeline.from(tasks)
                    .peek(task -> {
                        if (task > SHORT) {
                            Simulation.sleep(1); // other threads find nothing to do
                            processed.get(task - 1).await();
                        }
                    })
                    .parallel(FanOut.limit(LIMIT).forComputing(), task -> {
                        processed.get(task).countDown();
                        return task;
                    })
                    .count();

            assertThat(elements).isEqualTo(tasks.size());
        });
    }
}
