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
 * CPU-bound tasks yield their carriers when they check for cancellation. Even with two or more such tasks per core, the tasks must not
 * yield only to one another. Otherwise, a new virtual thread would starve until the tasks finish.
 */
class StarvedThreadTest {

    private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

    /**
     * The number of tasks per carrier decreases as the number of carriers grows. With {@code -Dtest.cpus}, many carriers may share a few
     * cores, and 1,000 tasks would then take minutes.
     */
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
    void P4_CPU_bound_tasks_do_not_starve_new_virtual_threads(Run run) throws Exception {
        startThreadsDuring(run, ended -> {
            while (!ended.isDone()) {
                Context.current().throwIfCancelled();
            }
        });
    }

    @ParameterizedTest
    @MethodSource("runs")
    void P4_CPU_bound_pipelines_do_not_starve_new_virtual_threads(Run run) throws Exception {
        startThreadsDuring(run, ended -> Pipeline.range(0, Long.MAX_VALUE).takeWhile(_ -> !ended.isDone()).forEach(_ -> {}));
    }

    /** Keeps the CPU busy until {@code ended} completes. */
    private interface Task {

        void run(CompletableFuture<?> ended) throws InterruptedException;
    }

    /** Keeps all tasks busy until {@link #NEW_THREADS} new virtual threads have run in sequence. */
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
