package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests concurrency limits, iterator read-ahead, and the visibility of writes made by tasks (P8, P10, P12). */
class BoundSpecTest {

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void P8_concurrency_reaches_the_limit(Combination combination) throws Exception {
        int n = combination.concurrency(1_000);
        var together = new CyclicBarrier(n);

        combination.run(n, task -> {
            meet(together); // returns only if all n tasks are running at once
            return task;
        });

        assertThat(together.isBroken()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#unlimited")
    void P10_a_thousand_tasks_can_wait_for_each_other_if_there_is_no_limit(Combination combination)
            throws Exception {
        var allThere = new CountDownLatch(1_000);

        combination.run(1_000, task -> {
            allThere.countDown();
            allThere.await();
            return task;
        });

        assertThat(allThere.getCount()).isZero();
    }

    @Test
    void P10_blocking_tasks_all_start_even_after_many_short_tasks() throws InterruptedException {
        // Short tasks are claimed in batches; if a thread waits in one task, other threads must run the rest of its batch.
        int waiting = 2_000;
        var allThere = new CountDownLatch(waiting);

        FanOut.unlimited().forEach(IntStream.range(0, 50_000 + waiting).boxed().toList(), task -> {
            if (task >= 50_000) {
                allThere.countDown();
                allThere.await();
            }
        });

        assertThat(allThere.getCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 64})
    void P8_tasks_that_wait_for_their_successor_do_not_deadlock_if_the_limit_is_at_least_2(int limit)
            throws InterruptedException {
        // Tasks that are claimed in a batch but not yet started must not count toward the limit. Otherwise, each running task would wait
        // for a neighbor that no thread is allowed to start.
        int n = 20_000;
        var ended = new AtomicIntegerArray(n);
        for (int round = 0; round < 5; round++) {
            int mark = round + 1;
            FanOut.limit(limit).forEach(IntStream.range(0, n).boxed().toList(), task -> {
                while (task % 2 == 0 && ended.get(task + 1) < mark) {
                    LockSupport.parkNanos(10_000);
                }
                ended.set(task, mark);
            });
        }

        assertThat(ended.get(n - 1)).isEqualTo(5);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void P8_nested_runs_do_not_deadlock_at_any_limit(Combination combination) throws Exception {
        List<Integer> results = combination.run(3, outer -> {
            combination.run(3, inner -> {
                combination.run(3, innermost -> innermost);
                return inner;
            });
            return outer;
        });

        assertThat(results).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void P8_an_iterator_is_pulled_only_as_threads_become_free() throws InterruptedException {
        var pulled = new AtomicInteger();
        var ended = new AtomicInteger();
        var maxUnfinished = new AtomicInteger();
        Iterator<Integer> tasks = IntStream.range(0, 1_000)
                .peek(i -> maxUnfinished.accumulateAndGet(pulled.incrementAndGet() - ended.get(), Math::max))
                .iterator();

        FanOut.limit(4).forEach(tasks, task -> {
            Thread.yield();
            ended.incrementAndGet();
        });

        assertThat(ended).hasValue(1_000);
        assertThat(maxUnfinished).hasValueLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P12_the_caller_sees_the_writes_of_its_tasks(Combination combination) throws Exception {
        int[] plain = new int[2_000];

        List<Integer> results = combination.run(plain.length, task -> {
            plain[task] = task + 1;
            return task;
        });

        for (int i = 0; i < plain.length; i++) {
            assertThat(plain[i]).isEqualTo(i + 1);
        }
        if (combination.form() != Form.FOR_EACH) {
            assertThat(results).hasSize(plain.length).containsAll(List.of(0, 1_000, 1_999));
        }
    }

    private static void meet(CyclicBarrier together) throws InterruptedException {
        try {
            together.await();
        } catch (BrokenBarrierException e) {
            // firstSuccess cancels the other tasks, which may not have left the barrier yet.
        }
    }
}
