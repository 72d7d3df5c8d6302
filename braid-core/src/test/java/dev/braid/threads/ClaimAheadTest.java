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

/**
 * With {@code forComputing()}, threads claim or pull many short tasks at once. These tests check what happens if the tasks or the source
 * then block.
 */
class ClaimAheadTest {

    private static final int LIMIT = 3;

    /** The number of short tasks at the start of a run. This is enough for threads to start batching. */
    private static final int SHORT = 200;

    private final List<Integer> tasks = IntStream.range(0, SHORT + 100).boxed().toList();

    /** Runs in real time, because thread startup is instantaneous in virtual time. */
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
    void P8_concurrency_stays_below_twice_the_limit_when_all_tasks_block() {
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
    void P4_a_source_can_wait_for_its_previous_element_to_be_processed() {
        Simulation.inManySchedules(_ -> {
            List<CountDownLatch> processed = tasks.stream().map(_ -> new CountDownLatch(1)).toList();

            long elements = Pipeline.from(tasks)
                    .peek(task -> {
                        if (task > SHORT) {
                            Simulation.sleep(1); // lets the other threads run out of work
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
