package dev.braid.context;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The cause that nested tasks see when the outer task is cancelled. */
class NestedCauseTest {

    /** Runs {@code tasks} within a task; each of them sleeps and records the cause of its cancel. */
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

    /** The thread that called the nested run is interrupted at the same time. That interrupt must not become the cause. */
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
}
