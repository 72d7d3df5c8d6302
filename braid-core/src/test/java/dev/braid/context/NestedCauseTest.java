package dev.braid.context;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which cancellation cause nested tasks see when the outer task is cancelled. */
class NestedCauseTest {

    /** Runs {@code tasks} in a nested run. Each task sleeps and records the cause of its cancellation. */
    @FunctionalInterface
    interface NestedForm {
        void over(List<Integer> tasks, TaskFunction<Integer, Integer, RuntimeException> sleeper) throws InterruptedException;
    }

    static Stream<Arguments> runs() {
        FanOut any = FanOut.unlimited();
        NestedForm map = any::map;
        NestedForm stream = (tasks, sleeper) -> {
            try (Stream<Integer> results = any.stream(tasks, sleeper)) {
                results.forEach(result -> {});
            }
        };
        NestedForm scope = (tasks, sleeper) -> any.scopeRun(inner -> tasks.forEach(task -> inner.fork(task, sleeper)));
        NestedForm busyScope = (tasks, sleeper) -> any.scopeRun(inner -> {
            tasks.forEach(task -> inner.fork(task, sleeper));
            Simulation.sleep(60);
        });
        return Stream.of(
                arguments("map", map),
                arguments("stream", stream),
                arguments("scope", scope),
                arguments("a scope whose block sleeps", busyScope));
    }

    /** Cancelling the outer task also interrupts the caller of the nested run. That interrupt must not become the cause. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("runs")
    void P2_nested_tasks_see_the_cause_that_cancelled_the_outer_task(String name, NestedForm run) {
        Simulation.inManySchedules(simulation -> {
            List<Class<?>> causes = new ArrayList<>();

            FanOut.unlimited().withTaskTimeout(ofSeconds(1)).outcomes(List.of("outer"), outer -> {
                run.over(List.of(1, 2), inner -> {
                    try {
                        Simulation.sleep(60);
                    } finally {
                        causes.add(Context.current().cause().orElseThrow().getClass());
                    }
                    return inner;
                });
                return outer;
            });

            assertThat(causes).containsExactly(TaskTimeoutException.class, TaskTimeoutException.class);
        });
    }

    /**
     * Task 1 fails with the DeadlineExceededException of its own nested run. The run nested in task 0 has no deadline, so that run must not
     * report that a deadline has passed.
     */
    @Test
    void P9_a_nested_run_reports_cancellation_when_a_sibling_task_misses_its_own_deadline() throws Exception {
        var waits = new CountDownLatch(1);
        var below = new AtomicReference<Throwable>();

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(0, 1), task -> {
            if (task == 0) {
                below.set(catchThrowable(() -> FanOut.unlimited().forEach(List.of(0), inner -> {
                    waits.countDown();
                    new CountDownLatch(1).await();
                })));
            } else {
                waits.await();
                FanOut.unlimited()
                        .withTimeout(Duration.ofMillis(1))
                        .forEach(List.of(0), inner -> new CountDownLatch(1).await());
            }
        }));

        assertThat(below.get()).isInstanceOf(CancelledException.class).hasCause(thrown);
    }
}
