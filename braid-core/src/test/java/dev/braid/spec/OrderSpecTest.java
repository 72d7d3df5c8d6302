package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests result ordering and the window, which limits how many results are buffered behind a slow task (P7). */
class OrderSpecTest {

    private static final int TASKS = 40;

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#ordered")
    void P7_results_are_in_input_order_regardless_of_completion_order(Combination combination)
            throws Exception {
        CountDownLatch[] ended = latches(TASKS);

        List<Integer> results = combination.run(TASKS, task -> {
            if (combination.limit() > 1 && task % 2 == 0) {
                ended[task + 1].await(); // each even task waits for the following odd task to finish
            }
            ended[task].countDown();
            return 10 * task;
        });

        assertThat(results).isEqualTo(IntStream.range(0, TASKS).mapToObj(i -> 10 * i).toList());
    }

    @Test
    void P7_stream_returns_results_in_completion_order() throws InterruptedException {
        var read = new CountDownLatch(1);
        try (Stream<Integer> stream = FanOut.limit(2).stream(List.of(0, 1), task -> {
            if (task == 0) {
                read.await();
            }
            return task;
        })) {
            List<Integer> order = new ArrayList<>();
            stream.forEach(result -> {
                order.add(result);
                read.countDown();
            });
            assertThat(order).containsExactly(1, 0);
        }
    }

    @Test
    void P7_quorum_returns_results_in_completion_order() throws InterruptedException {
        var oneEnded = new CountDownLatch(1);
        var observer = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                oneEnded.countDown();
            }
        };

        List<Integer> results = FanOut.unlimited().withObserver(observer).quorum(2, List.of(0, 1), task -> {
            if (task == 0) {
                oneEnded.await();
            }
            return task;
        });

        assertThat(results).containsExactly(1, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 8, 100})
    void P7_collect_buffers_no_more_results_than_the_window_allows(int window) throws InterruptedException {
        var started = new AtomicInteger();
        var delivered = new AtomicInteger();
        var maxUndelivered = new AtomicInteger();
        var ahead = new CountDownLatch(window);
        Iterator<Integer> tasks = IntStream.range(0, 500).iterator();

        List<Integer> results = FanOut.limit(4).withWindow(window).collect(tasks, task -> {
            maxUndelivered.accumulateAndGet(started.incrementAndGet() - delivered.get(), Math::max);
            ahead.countDown();
            if (task == 0) {
                ahead.await(); // stalls the first task until the started tasks, including this one, fill the window
            }
            return task;
        }, delivering(delivered));

        assertThat(results).isEqualTo(IntStream.range(0, 500).boxed().toList());
        assertThat(maxUndelivered).hasValue(window);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 64})
    void P7_the_window_is_twice_the_limit_by_default(int limit) {
        Simulation.inFewSchedules(_ -> {
            var started = new AtomicInteger();

            FanOut.limit(limit).collect(IntStream.range(0, 300).iterator(), task -> {
                started.incrementAndGet();
                if (task == 0) {
                    Simulation.sleep(1); // returns only when no other task can run
                    assertThat(started).as("tasks started before the first one finished").hasValue(2 * limit);
                }
                return task;
            }, Collectors.counting());

            assertThat(started).hasValue(300);
        });
    }

    @Test
    void P7_a_stream_runs_at_most_one_window_ahead_of_its_reader() throws InterruptedException {
        var started = new AtomicInteger();
        var full = new CountDownLatch(6);
        try (Stream<Integer> stream = FanOut.limit(3).withWindow(6).stream(
                IntStream.iterate(0, i -> i + 1).iterator(), task -> {
                    started.incrementAndGet();
                    full.countDown();
                    return task;
                })) {
            Iterator<Integer> reader = stream.iterator();
            assertThat(reader.hasNext()).isTrue(); // takes the first result out of the window
            full.await();
            int taken = 1;
            while (taken < 50) {
                assertThat(started.get()).isLessThanOrEqualTo(taken + 6);
                assertThat(reader.next()).isNotNull();
                assertThat(reader.hasNext()).isTrue();
                taken++;
            }
        }
    }

    // By contrast, a typical hand-written fan-out in Go appends results as they arrive.
    @Test
    void P7_map_returns_results_in_input_order_when_all_tasks_wait_for_the_last_task() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var lastEnded = new CountDownLatch(1);

        List<Integer> results = FanOut.unlimited().map(tasks, task -> {
            if (task == 99) {
                lastEnded.countDown();
            }
            lastEnded.await();
            return task;
        });

        assertThat(results).isEqualTo(tasks);
    }

    private static Collector<Integer, List<Integer>, List<Integer>> delivering(AtomicInteger delivered) {
        return Collector.of(
                ArrayList::new,
                (list, result) -> {
                    list.add(result);
                    delivered.incrementAndGet();
                },
                (a, b) -> a);
    }

    private static CountDownLatch[] latches(int n) {
        return Stream.generate(() -> new CountDownLatch(1)).limit(n).toArray(CountDownLatch[]::new);
    }
}
