package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An interrupt reaches only its intended task (P5). */
class InterruptSpecTest {

    private static final int TASKS = 300;

    static Stream<Combination> settling() {
        return Combination.all().filter(combination -> combination.form() == Form.OUTCOMES);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P5_an_interrupt_status_left_by_a_task_reaches_neither_the_next_task_nor_the_caller(Combination combination)
            throws Exception {
        var disturbed = new AtomicInteger();

        combination.run(2_000, task -> {
            if (Thread.currentThread().isInterrupted()) {
                disturbed.incrementAndGet();
            }
            Thread.currentThread().interrupt();
            return task;
        });

        assertThat(disturbed).hasValue(0);
        assertThat(Thread.interrupted()).as("the caller's interrupt status after the call").isFalse();
    }

    @ParameterizedTest
    @MethodSource("settling")
    void P5_an_interrupt_that_races_with_task_completion_does_not_reach_the_next_task(Combination combination)
            throws Exception {
        var disturbed = new AtomicInteger();
        var timedOut = new AtomicInteger();
        FanOut policy = combination.policy().withTaskTimeout(Duration.ofNanos(300_000));

        combination.run(policy, TASKS, task -> {
            if (Thread.currentThread().isInterrupted() && !Context.current().isCancelled()) {
                disturbed.incrementAndGet();
            }
            while (!Context.current().isCancelled()) {
                Thread.onSpinWait();
            }
            timedOut.incrementAndGet();
            return task; // races with the timeout's interrupt
        });

        assertThat(timedOut).hasValue(TASKS);
        assertThat(disturbed).hasValue(0);
        assertThat(Thread.interrupted()).as("the caller's interrupt status after the call").isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P5_a_failed_run_inside_a_task_does_not_interrupt_that_task(Combination combination) throws Exception {
        List<Boolean> flags = FanOut.limit(4).map(IntStream.range(0, 20).boxed(), outer -> {
            try {
                combination.run(5, task -> {
                    if (task == 0) {
                        throw new IOException("disk on fire");
                    }
                    untilCancelled();
                    return task;
                });
                throw new AssertionError("the nested run returned normally although a task failed");
            } catch (Exception e) {
                assertThat(combination.unwrapped(e)).isInstanceOf(IOException.class);
            }
            assertThat(Context.current().isCancelled()).isFalse();
            return Thread.currentThread().isInterrupted();
        });

        assertThat(flags).hasSize(20).containsOnly(false);
    }
}
