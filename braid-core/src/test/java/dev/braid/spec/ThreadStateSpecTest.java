package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collector;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes that a task makes to its thread do not leak into the next task (P11). */
class ThreadStateSpecTest {

    private static final int TASKS = 2_000; // enough tasks for threads to claim them in batches

    /** The mutable properties of a thread. The name excludes the task index suffix. */
    private record ThreadState(ClassLoader loader, int priority, String name) {

        static ThreadState current() {
            Thread thread = Thread.currentThread();
            return new ThreadState(
                    thread.getContextClassLoader(),
                    thread.getPriority(),
                    thread.getName().replaceFirst("/\\d+$", ""));
        }
    }

    private static final ThreadState EXPECTED =
            new ThreadState(ThreadStateSpecTest.class.getClassLoader(), Thread.NORM_PRIORITY, "crawl");

    private final Set<ThreadState> found = ConcurrentHashMap.newKeySet();

    private <R> R recordAndChangeThreadState(R result) {
        found.add(ThreadState.current());
        return change(result);
    }

    private static <R> R change(R result) {
        Thread thread = Thread.currentThread();
        thread.setContextClassLoader(new URLClassLoader(new URL[0]));
        thread.setPriority(Thread.MAX_PRIORITY);
        thread.setName("mine");
        return result;
    }

    /** Spins long enough for a {@code forComputing()} policy to move the following tasks to another thread. */
    private static void computeForLong() {
        long start = System.nanoTime();
        while (System.nanoTime() - start < 2_000_000) {
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P11_each_task_starts_with_the_original_thread_state(Combination combination) throws Exception {
        combination.run(combination.policy().withName("crawl"), TASKS, this::recordAndChangeThreadState);

        assertThat(found).containsExactly(EXPECTED);
    }

    @Test
    void P11_a_failed_attempt_does_not_leak_its_class_loader_to_later_attempts_or_tasks() throws Exception {
        FanOut policy = FanOut.limit(1).withName("crawl").withRetry(Retry.times(1));

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1, 2, 3), i -> {
            throw new IllegalStateException("task " + recordAndChangeThreadState(i));
        });

        assertThat(outcomes).hasSize(3).allMatch(Outcome.Failure.class::isInstance);
        assertThat(found).extracting(ThreadState::loader).containsOnly(EXPECTED.loader());
    }

    static Stream<FanOut> policies() {
        return Stream.of(FanOut.limit(2), FanOut.limit(2).forComputing());
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P11_an_iterator_or_collector_does_not_leak_its_class_loader_to_the_next_task(FanOut policy) throws Exception {
        Iterator<Integer> tasks = IntStream.range(0, TASKS).mapToObj(ThreadStateSpecTest::change).iterator();

        policy.withName("crawl").collect(
                tasks,
                i -> {
                    if (i % 500 == 0) {
                        computeForLong();
                    }
                    return found.add(ThreadState.current());
                },
                Collector.of(() -> "", (_, result) -> change(result), (one, _) -> one));

        assertThat(found).extracting(ThreadState::loader).containsOnly(EXPECTED.loader());
    }

    @Test
    void P11_executor_tasks_do_not_leak_thread_state_to_each_other() throws Exception {
        try (ExecutorService executor = FanOut.limit(1).withName("crawl").executor()) {
            List<Future<Integer>> futures =
                    IntStream.range(0, TASKS).mapToObj(i -> executor.submit(() -> recordAndChangeThreadState(i))).toList();
            executor.execute(() -> recordAndChangeThreadState(0));
            executor.execute(() -> recordAndChangeThreadState(0));
            assertThat(futures.getLast().get()).isEqualTo(TASKS - 1);
        }

        assertThat(found).containsExactly(EXPECTED);
    }

    @Test
    void P11_an_uncaught_exception_handler_applies_only_to_the_command_that_set_it() {
        List<String> handled = Collections.synchronizedList(new ArrayList<>());
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            for (String command : List.of("one", "two")) {
                executor.execute(() -> {
                    Thread thread = Thread.currentThread();
                    assertThat(thread.getUncaughtExceptionHandler()).isInstanceOf(ThreadGroup.class);
                    thread.setUncaughtExceptionHandler((_, thrown) -> handled.add(command + ": " + thrown.getMessage()));
                    throw new IllegalStateException("failure of " + command);
                });
            }
        }

        assertThat(handled).containsExactly("one: failure of one", "two: failure of two");
    }

    @Test
    void P11_threadPerTask_hides_the_thread_locals_of_earlier_tasks() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var local = new ThreadLocal<Integer>();

        List<Integer> seen = FanOut.limit(1).threadPerTask().map(tasks, task -> {
            Integer before = local.get();
            local.set(task);
            return before == null ? -1 : before;
        });

        assertThat(seen).hasSize(100).containsOnly(-1);
    }
}
