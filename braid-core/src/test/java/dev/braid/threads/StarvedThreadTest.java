package dev.braid.threads;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * With at least twice as many computing tasks as processors, the tasks passed the carriers to one another when they checked for a cancel: a
 * new virtual thread waited until they had ended.
 */
class StarvedThreadTest {

    private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

    /** Many carriers get fewer tasks each. With {@code -Dtest.cpus} they may share a few cores, on which 1,000 tasks would take minutes. */
    private static final List<Integer> TASKS = IntStream.range(0, Math.clamp(128, 2 * CARRIERS, 16 * CARRIERS)).boxed().toList();

    private static final FanOut LIMITED = FanOut.limit(TASKS.size());
    private static final int NEW_THREADS = 20;

    /** Runs {@code task} in as many threads as there are {@link #TASKS}. */
    interface Run {

        void run(Runnable task) throws Exception;
    }

    static Stream<Named<Run>> runs() {
        return Stream.of(
                Named.of("limit", task -> LIMITED.forEach(TASKS, _ -> task.run())),
                Named.of("unlimited", task -> FanOut.unlimited().forEach(TASKS, _ -> task.run())),
                Named.of("scope", task -> LIMITED.scopeRun(scope -> TASKS.forEach(_ -> scope.forkRun(task::run)))),
                Named.of("executor", task -> {
                    try (ExecutorService executor = LIMITED.executor()) {
                        TASKS.forEach(_ -> executor.execute(task));
                    }
                }),
                Named.of("pipeline", task -> Pipeline.from(TASKS)
                        .parallel(LIMITED, element -> {
                            task.run();
                            return element;
                        })
                        .forEach(_ -> {})));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void P4_new_virtual_threads_run_while_any_number_of_tasks_compute(Run run) throws Exception {
        startThreadsDuring(run, ended -> {
            while (!ended.isDone()) {
                Context.current().throwIfCancelled();
            }
        });
    }

    @ParameterizedTest
    @MethodSource("runs")
    void P4_new_virtual_threads_run_while_any_number_of_pipelines_compute(Run run) throws Exception {
        startThreadsDuring(run, ended -> Pipeline.range(0, Long.MAX_VALUE).takeWhile(_ -> !ended.isDone()).forEach(_ -> {}));
    }

    /** Computes until {@code ended} is done. */
    private interface Task {

        void run(CompletableFuture<?> ended) throws InterruptedException;
    }

    /** Has all tasks compute until a number of new threads have run, one after the other. */
    private static void startThreadsDuring(Run run, Task task) throws Exception {
        var begun = new CountDownLatch(TASKS.size());
        var ended = new CompletableFuture<>();
        Thread.ofPlatform().start(() -> {
            try {
                begun.await();
                for (int thread = 0; thread < NEW_THREADS; thread++) {
                    Thread.ofVirtual().start(() -> {}).join();
                }
                ended.complete(null);
            } catch (InterruptedException e) {
                ended.completeExceptionally(e);
            }
        });

        run.run(() -> {
            begun.countDown();
            try {
                task.run(ended);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });

        ended.join();
    }
}
