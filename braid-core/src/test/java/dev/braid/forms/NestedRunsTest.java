package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each call has its own concurrency limit, and cancelling a call cancels all calls nested in it. In libraries whose nested parallel loops
 * share one pool, the loops deadlock when the pool is exhausted, and an inner failure leaves the outer loops running.
 */
class NestedRunsTest {

    private static List<Integer> upTo(int n) {
        return IntStream.range(0, n).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, Integer.MAX_VALUE})
    void P8_many_small_nested_runs_complete(int limit) throws InterruptedException {
        FanOut policy = FanOut.limit(limit);

        List<Integer> sums = policy.map(upTo(2_000), a -> policy.map(upTo(5), b -> a + b).stream()
                .mapToInt(i -> i)
                .sum());

        assertThat(sums).isEqualTo(upTo(2_000).stream().map(a -> 5 * a + 10).toList());
    }

    private static int depth(FanOut policy, int levels) throws InterruptedException {
        return levels == 0 ? 1 : policy.map(List.of(0, 1), i -> depth(policy, levels - 1)).stream()
                .mapToInt(i -> i)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void P8_runs_nested_ten_deep_complete(int limit) throws InterruptedException {
        assertThat(depth(FanOut.limit(limit), 10)).isEqualTo(1 << 10);
    }

    // By contrast, Go's errgroup deadlocks if an inner group shares the outer group's SetLimit.
    @Test
    void P8_nested_runs_do_not_deadlock_at_limit_1() throws InterruptedException {
        FanOut one = FanOut.limit(1);

        List<Integer> sums = one.map(List.of(1, 2, 3), a -> one.map(List.of(1, 2, 3), b -> one.map(List.of(a), c -> c + b)
                        .getFirst())
                .stream()
                .mapToInt(i -> i)
                .sum());

        assertThat(sums).containsExactly(9, 12, 15);
    }

    @Test
    void P2_a_failure_in_a_nested_run_is_thrown_unchanged_and_cancels_all_other_tasks() {
        var failure = new IOException("disk on fire");
        var there = new CountDownLatch(8);
        var running = new AtomicInteger();

        Throwable thrown = catchThrowable(
                () -> FanOut.unlimited().map(upTo(3), a -> FanOut.unlimited().map(upTo(3), b -> {
                    running.incrementAndGet();
                    try {
                        if (a == 1 && b == 1) {
                            there.await();
                            throw failure;
                        }
                        there.countDown();
                        new CountDownLatch(1).await();
                        return b;
                    } finally {
                        running.decrementAndGet();
                    }
                })));

        assertThat(thrown).isSameAs(failure);
        assertThat(running).hasValue(0);
    }

    @Test
    void P2_concurrent_runs_may_throw_the_same_exception_instance() throws InterruptedException {
        var constant = new IOException("constant");
        FanOut policy = FanOut.limit(4);

        List<Throwable> thrown = FanOut.unlimited().map(upTo(200), caller -> catchThrowable(() -> policy.map(upTo(20), task -> {
            throw constant;
        })));

        assertThat(thrown).hasSize(200).allMatch(each -> each == constant);
        assertThat(constant.getSuppressed()).hasSizeBetween(1, 16).doesNotHaveDuplicates().doesNotContain(constant);
    }
}
