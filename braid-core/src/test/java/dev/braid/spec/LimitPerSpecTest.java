package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests per-key concurrency limits in every form. */
class LimitPerSpecTest {

    private static final int TASKS = 200;
    private static final int KEYS = 7;
    private static final int PER_KEY = 2;

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P8_the_per_key_limit_is_never_exceeded_and_each_task_runs_once(Combination combination)
            throws Exception {
        AtomicInteger[] runs = counters(TASKS);
        AtomicInteger[] runningPerKey = counters(KEYS);
        var maxPerKey = new AtomicInteger();
        var running = new AtomicInteger();
        var maxRunning = new AtomicInteger();
        FanOut policy = combination.policy().withLimitPer(LimitPerSpecTest::key, PER_KEY);

        List<Integer> results = combination.run(policy, TASKS, task -> {
            maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            maxPerKey.accumulateAndGet(runningPerKey[key(task)].incrementAndGet(), Math::max);
            runs[task].incrementAndGet();
            Thread.yield();
            runningPerKey[key(task)].decrementAndGet();
            running.decrementAndGet();
            return task;
        });

        assertThat(runs).allSatisfy(count -> assertThat(count).hasValue(1));
        assertThat(maxPerKey).hasValueLessThanOrEqualTo(PER_KEY);
        assertThat(maxRunning).hasValueLessThanOrEqualTo(combination.concurrency(TASKS));
        if (combination.form().isOrdered()) {
            assertThat(results).isEqualTo(IntStream.range(0, TASKS).boxed().toList());
        } else if (combination.form() != Form.FOR_EACH) {
            assertThat(results).containsExactlyInAnyOrderElementsOf(IntStream.range(0, TASKS).boxed().toList());
        }
    }

    /**
     * A window of 1 has room for either a buffered result or a deferred task, but not both. Yet a buffered result may be waiting for a
     * deferred task.
     */
    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P4_P7_a_per_key_limit_does_not_deadlock_with_a_window_of_1(Combination combination) throws Exception {
        FanOut policy = combination.policy().withWindow(1).withLimitPer((Integer task) -> task % 3 == 0 ? 0 : task, 1);

        List<Integer> results = combination.run(policy, TASKS, task -> {
            Thread.yield();
            return task;
        });

        if (combination.form().isOrdered()) {
            assertThat(results).isEqualTo(IntStream.range(0, TASKS).boxed().toList());
        }
    }

    static Stream<Combination> severalAtOnce() {
        return Combination.all().filter(combination -> combination.limit() > 1);
    }

    @ParameterizedTest
    @MethodSource("severalAtOnce")
    void tasks_with_other_keys_overtake_deferred_tasks(Combination combination) throws Exception {
        var passed = new CountDownLatch(1);
        FanOut policy = combination.policy().withLimitPer((Integer task) -> task < 4 ? "slow" : "quick", 1);

        combination.run(policy, 5, task -> {
            if (task == 0) {
                passed.await();
            } else if (task == 4) {
                passed.countDown();
            }
            return task;
        });

        assertThat(passed.getCount()).isZero();
    }

    @ParameterizedTest
    @MethodSource("severalAtOnce")
    void P3_deferred_tasks_do_not_run_after_cancellation(Combination combination) {
        var others = new CountDownLatch(1);
        var started = new AtomicInteger();
        CancellableContext parent = Context.current().withCancel();
        FanOut policy = combination.policy().withLimitPer((Integer task) -> task < 4 ? "slow" : "quick", 1);

        Throwable thrown = catchThrowable(() -> parent.run(() -> combination.run(policy, 5, task -> {
            started.incrementAndGet();
            if (task == 4) {
                others.await();
                parent.cancel();
            }
            others.countDown();
            untilCancelled();
            return task;
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(started).as("started tasks: one per key").hasValue(2);
        assertThat(FanOut.unstarted(thrown)).isEqualTo(combination.input().isSized() ? List.of() : List.of(1, 2, 3));
    }

    private static int key(Integer task) {
        return task % KEYS;
    }

    private static AtomicInteger[] counters(int n) {
        return Stream.generate(AtomicInteger::new).limit(n).toArray(AtomicInteger[]::new);
    }
}
