package dev.braid.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests per-key concurrency limits. The behavior that all forms share is tested in {@code dev.braid.spec}. */
class LimitPerTest {

    @Test
    void a_key_function_can_be_a_typed_lambda_or_a_method_reference() throws Exception {
        List<URI> tasks = List.of(URI.create("http://a/1"), URI.create("http://a/2"), URI.create("http://b/1"));

        assertThat(FanOut.limit(4).withLimitPer(URI::getHost, 1).map(tasks, URI::getPath)).containsExactly("/1", "/2", "/1");
        assertThat(FanOut.limit(4).withLimitPer((URI uri) -> uri.getHost(), 1).map(tasks, URI::getPath)).hasSize(3);
    }

    /**
     * Task 1 waits for its key while later tasks fill the window. When task 0 finishes, its result must leave the window before its key is
     * released, so that task 1 can start.
     */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, Integer.MAX_VALUE})
    void P4_P7_a_full_window_does_not_block_the_task_whose_result_is_needed_next(int limit) throws Exception {
        var others = new CountDownLatch(2);
        FanOut policy = FanOut.limit(limit).withWindow(4).withLimitPer((Integer task) -> task < 2 ? -1 : task, 1);

        List<Integer> results = policy.collect(IntStream.range(0, 500).iterator(), task -> {
            if (task == 0) {
                others.await();
            }
            others.countDown();
            return task;
        }, Collectors.toList());

        assertThat(results).isEqualTo(IntStream.range(0, 500).boxed().toList());
    }

    @Test
    void P4_a_ready_task_runs_while_the_iterator_blocks() throws Exception {
        BlockingQueue<Integer> queue = new LinkedBlockingQueue<>(List.of(0, 1));
        var asked = new CountDownLatch(1);
        Iterator<Integer> tasks = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return true;
            }

            @Override
            public Integer next() {
                if (queue.isEmpty()) {
                    asked.countDown();
                }
                try {
                    return queue.take();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
        var ran = new CopyOnWriteArrayList<Integer>();

        Throwable thrown = catchThrowable(
                () -> FanOut.limit(4).withLimitPer((Integer task) -> task / 2, 1).forEach(tasks, task -> {
                    ran.add(task);
                    switch (task) {
                        case 0 -> asked.await(); // waits until task 1 is deferred and another worker is blocked in the iterator
                        case 1 -> queue.add(2); // unblocks the iterator
                        default -> throw new IllegalStateException("done");
                    }
                }));

        assertThat(thrown).hasMessage("done");
        assertThat(ran).containsExactly(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 64, Integer.MAX_VALUE})
    void P8_tasks_with_the_same_key_run_in_order(int limit) throws Exception {
        var order = new ArrayList<Integer>(); // written by one thread at a time

        for (FanOut policy : List.of(FanOut.limit(limit), FanOut.limit(limit).threadPerTask())) {
            order.clear();
            policy.withLimitPer((Integer task) -> "one", 1).forEach(IntStream.range(0, 2_000).iterator(), order::add);
            assertThat(order).isEqualTo(IntStream.range(0, 2_000).boxed().toList());
        }
    }

    @Test
    void P8_a_run_reads_ahead_only_until_deferred_tasks_fill_the_window() throws Exception {
        var pulled = new AtomicInteger();
        var started = new AtomicInteger();
        var peak = new AtomicInteger();
        var full = new CountDownLatch(1);
        Iterator<Integer> tasks = IntStream.range(0, 100)
                .peek(task -> {
                    peak.accumulateAndGet(pulled.incrementAndGet() - started.get(), Math::max);
                    if (task == 5) {
                        full.countDown();
                    }
                })
                .iterator();

        FanOut.limit(3).withWindow(5).withLimitPer((Integer task) -> "one", 1).forEach(tasks, task -> {
            if (task == 0) {
                full.await(); // waits until five deferred tasks fill the window
            }
            started.incrementAndGet();
        });

        assertThat(peak).as("tasks that were read and not started, including one that a worker is reading").hasValueBetween(5, 5 + 1);
    }

    // Keys

    @Test
    void P2_an_exception_from_the_key_function_fails_the_task() throws Exception {
        var failure = new IllegalStateException("no key");
        FanOut policy = FanOut.limit(2).withLimitPer(
                (Integer task) -> {
                    if (task == 1) {
                        throw failure;
                    }
                    return task;
                },
                1);

        assertThat(catchThrowable(() -> policy.map(List.of(0, 1, 2), task -> task))).isSameAs(failure);
        assertThat(policy.outcomes(List.of(0, 1, 2).iterator(), task -> task))
                .containsExactly(new Outcome.Success<>(0), new Outcome.Failure<>(failure), new Outcome.Success<>(2));
        assertThat(policy.toleratingAll().map(List.of(0, 1, 2), task -> task)).containsExactly(0, 2);
    }

    @Test
    void P2_a_key_whose_hashCode_or_equals_throws_fails_its_task() throws Exception {
        record BadKey(int number) {
            @Override
            public boolean equals(Object other) {
                throw new IllegalStateException("equals");
            }

            @Override
            public int hashCode() {
                if (number == 0) {
                    throw new IllegalStateException("hashCode");
                }
                return 1;
            }
        }

        List<Outcome<Integer>> outcomes =
                FanOut.limit(1).withLimitPer((Integer task) -> new BadKey(task), 1).outcomes(List.of(0, 1), task -> task);

        assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Failure.class);
        assertThat(outcomes.getLast()).isEqualTo(new Outcome.Success<>(1));
    }

    @Test
    void a_task_of_the_wrong_type_for_the_key_function_fails_with_an_explanation() {
        FanOut policy = FanOut.limit(2).withName("crawl").withLimitPer((String host) -> host.length(), 1);

        for (Throwable thrown : List.of(
                catchThrowable(() -> policy.map(List.of(1), task -> task)),
                catchThrowable(() -> policy.map(Map.of("key", 1), task -> task)))) {
            assertThat(thrown)
                    .isInstanceOf(ClassCastException.class)
                    .hasMessageStartingWith("FanOut.withLimitPer: the key function does not accept task crawl/0, "
                            + "a java.lang.Integer (")
                    .hasMessageEndingWith("); use the policy with tasks of the type that the key function takes")
                    .hasCauseInstanceOf(ClassCastException.class);
        }
    }

    @Test
    void P10_tasks_with_keys_of_their_own_are_not_limited() throws Exception {
        var meeting = new CyclicBarrier(50);

        List<Integer> tasks = IntStream.range(0, 50).boxed().toList();
        assertThat(FanOut.unlimited().withLimitPer((Integer task) -> new Object(), 1).map(tasks, task -> {
                    meeting.await();
                    return task;
                }))
                .isEqualTo(tasks);
    }

    @Test
    void the_key_function_receives_the_values_of_an_input_map() throws Exception {
        Map<String, Integer> tasks = new LinkedHashMap<>();
        IntStream.range(0, 10).forEach(task -> tasks.put("key " + task, task));
        List<Integer> asked = new ArrayList<>();
        FanOut policy = FanOut.limit(2).withLimitPer(
                (Integer task) -> {
                    asked.add(task);
                    return task % 2;
                },
                1);
        List<Integer> values = List.copyOf(tasks.values());

        assertThat(policy.map(tasks, task -> task)).isEqualTo(tasks);
        assertThat(asked).as("values passed to the key function").isEqualTo(values);
        assertThat(policy.outcomes(tasks, task -> task)).hasSize(10);
        policy.forEach(tasks, task -> {});
        assertThat(policy.firstSuccess(tasks, task -> task).getKey()).startsWith("key ");
        assertThat(policy.quorum(10, tasks, task -> task)).hasSize(10);
        assertThat(policy.collect(tasks, task -> task, Collectors.counting())).isEqualTo(10);
        try (Stream<Map.Entry<String, Integer>> stream = policy.stream(tasks, task -> task)) {
            assertThat(stream).hasSize(10);
        }
    }

    @Test
    void P4_a_blocking_key_function_is_interrupted_when_the_run_is_cancelled() {
        var asked = new CountDownLatch(1);
        FanOut policy = FanOut.limit(2).withLimitPer(
                (Integer task) -> {
                    if (task == 1) {
                        asked.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                    return task;
                },
                1);

        Throwable thrown = catchThrowable(() -> policy.forEach(List.of(0, 1, 2), task -> {
            asked.await();
            throw new IllegalStateException("enough");
        }));

        assertThat(thrown).hasMessage("enough");
    }

    @Test
    @NullUnmarked
    void an_invalid_limit_or_key_function_is_rejected_at_once() {
        Function<Integer, Integer> none = null;
        for (int wrong : new int[] {0, -1}) {
            assertThatThrownBy(() -> FanOut.limit(1).withLimitPer((Integer task) -> task, wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("FanOut.withLimitPer(…, " + wrong
                            + "): the limit must be at least 1; to exempt a task, give it a key of its own");
        }
        assertThatThrownBy(() -> FanOut.limit(1).withLimitPer(none, 1))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("key");
    }

    /**
     * The iterator runs out while some tasks are still deferred. The run learns the total number of tasks at that point, and does not poll
     * the source again after the deferred tasks have run.
     */
    @Test
    void P7_no_result_is_missing_if_tasks_are_still_deferred_when_the_iterator_runs_out() throws Exception {
        var ended = new CountDownLatch(1);
        Iterator<Integer> tasks = new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                if (next == 3) {
                    ended.countDown();
                }
                return next < 3;
            }

            @Override
            public Integer next() {
                return next++;
            }
        };

        List<Integer> results = FanOut.limit(2).threadPerTask().withLimitPer((Integer task) -> "one", 1).map(tasks, task -> {
            ended.await();
            return task;
        });

        assertThat(results).containsExactly(0, 1, 2);
    }

    @Test
    void P2_a_quorum_fails_if_the_iterator_has_too_few_tasks() {
        FanOut policy = FanOut.limit(2).withLimitPer((Integer task) -> "one", 1);

        assertThatThrownBy(() -> policy.quorum(4, List.of(1, 2, 3).iterator(), task -> task))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("but the number of tasks is 3");
    }

    /** The task must not inherit the attempt count of the previous task on the same thread. */
    @Test
    void a_task_whose_key_function_throws_reports_one_attempt() throws InterruptedException {
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(3)).withLimitPer(
                (Integer task) -> {
                    if (task == 2) {
                        throw new IllegalStateException("no key");
                    }
                    return task;
                },
                1);

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1, 2), task -> {
            throw new IllegalStateException("disk on fire");
        });

        assertThat(outcomes).extracting(Outcome::attempts).containsExactly(4, 1);
    }
}
