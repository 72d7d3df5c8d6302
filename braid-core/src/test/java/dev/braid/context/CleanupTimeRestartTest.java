package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** If a cancelled task has to wait for a nested run, the task's cleanup time restarts when that run finishes. */
class CleanupTimeRestartTest {

    private static final FanOut INNER = FanOut.unlimited();

    /** Forms that run one task. */
    enum NestedForm {
        FOR_EACH {
            @Override
            void run(TaskRunnable<Exception> task) throws Exception {
                INNER.forEach(List.of(1), _ -> task.run());
            }
        },
        SCOPE {
            @Override
            void run(TaskRunnable<Exception> task) throws Exception {
                INNER.scopeRun((Scope<Exception> scope) -> scope.forkRun(task));
            }
        },
        SCOPE_THAT_JOINS {
            @Override
            void run(TaskRunnable<Exception> task) throws Exception {
                INNER.scopeRun((Scope<Exception> scope) -> {
                    scope.forkRun(task);
                    scope.join();
                });
            }
        },
        SCOPE_WHOSE_BLOCK_WAITS {
            @Override
            void run(TaskRunnable<Exception> task) throws Exception {
                INNER.scopeRun((Scope<Exception> scope) -> {
                    scope.forkRun(task);
                    Simulation.sleep(100);
                });
            }
        },
        STREAM {
            @Override
            void run(TaskRunnable<Exception> task) {
                try (var results = INNER.stream(List.of(1), _ -> {
                    task.run();
                    return 1;
                })) {
                    results.forEach(_ -> {});
                } finally {
                    Thread.interrupted(); // clears the interrupt status, which the stream restored
                }
            }
        };

        abstract void run(TaskRunnable<Exception> task) throws Exception;
    }

    @ParameterizedTest
    @EnumSource
    void P5_the_cleanup_time_of_a_task_restarts_after_a_nested_run_finishes_late(NestedForm nested) {
        Simulation.inManySchedules(simulation -> {
            var cleanedUp = new AtomicBoolean();

            Throwable thrown = catchThrowable(() -> FanOut.unlimited().forEach(List.of(0, 1), task -> {
                if (task == 0) {
                    Simulation.sleep(1);
                    throw new IOException("disk on fire");
                }
                try {
                    nested.run(() -> simulation.sleepUninterruptibly(4));
                } finally {
                    cleanedUp.set(simulation.cleanUp());
                }
            }));

            assertThat(thrown).isInstanceOf(IOException.class);
            assertThat(cleanedUp).isTrue();
        });
    }
}
