package dev.braid.spec;

import static dev.braid.support.Blocking.awaitOrFail;
import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No matter how a call terminates, it waits for all its tasks, never exceeds its concurrency limit, and starts no task after cancellation
 * (P1, P3, P4, P8).
 */
class EndingSpecTest {

    private static final int TASKS = 100;

    /** The events that can stop a call early. */
    enum Ending {
        FAILURE,
        DEADLINE,
        INTERRUPT,
        PARENT
    }

    /** Options that must not affect how a call terminates. */
    enum Variant implements UnaryOperator<FanOut> {
        NOTHING,
        NONE_TOLERATED,
        KEYS;

        @Override
        public FanOut apply(FanOut policy) {
            return switch (this) {
                case NOTHING -> policy;
                case NONE_TOLERATED -> policy.tolerating(0);
                case KEYS -> policy.withLimitPer((Integer task) -> task, 1);
            };
        }
    }

    static Stream<Arguments> endings() {
        return Combination.all().flatMap(combination -> Stream.of(Ending.values())
                .filter(ending -> ending != Ending.FAILURE || combination.isFailFast())
                .flatMap(ending -> Stream.of(Variant.values()).map(variant -> Arguments.of(combination, ending, variant))));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void P1_P3_P4_P8_nothing_is_running_when_the_call_returns(Combination combination, Ending ending, Variant variant)
            throws Exception {
        int atOnce = combination.concurrency(TASKS);
        var allThere = new CountDownLatch(atOnce);
        var started = new AtomicInteger();
        var running = new AtomicInteger();
        Thread caller = Thread.currentThread();
        CancellableContext parent = Context.current().withCancel();
        FanOut policy = variant.apply(combination.policy());
        if (ending == Ending.DEADLINE) {
            policy = policy.withTimeout(Duration.ofMillis(30));
        }
        FanOut underTest = policy;
        Thread ender = Thread.ofVirtual().start(() -> {
            awaitOrFail(allThere);
            if (ending == Ending.INTERRUPT) {
                caller.interrupt();
            } else if (ending == Ending.PARENT) {
                parent.cancel(new IllegalStateException("enough"));
            }
        });

        Throwable thrown = catchThrowable(() -> parent.run(() -> combination.run(underTest, TASKS, task -> {
            started.incrementAndGet();
            running.incrementAndGet();
            try {
                allThere.countDown();
                if (ending == Ending.FAILURE && task == 0) {
                    allThere.await();
                    throw new IOException("disk on fire");
                }
                untilCancelled();
                return task;
            } finally {
                TaskBodies.linger();
                running.decrementAndGet();
            }
        })));

        assertThat(running).as("tasks still running after the call").hasValue(0);
        assertThat(started).as("started tasks").hasValueLessThanOrEqualTo(atOnce);
        if (ending != Ending.DEADLINE) {
            assertThat(started).as("started tasks, which must reach the concurrency limit").hasValue(atOnce);
        }
        assertThat(combination.unwrapped(thrown)).isInstanceOf(expected(ending));
        boolean flag = Thread.interrupted();
        assertThat(flag)
                .as("the caller's interrupt status, which must stay set only for a stream, since it cannot throw InterruptedException")
                .isEqualTo(ending == Ending.INTERRUPT && combination.form() == Form.STREAM);
        while (allThere.getCount() > 0) {
            allThere.countDown(); // releases the helper thread if the deadline passed before all tasks started
        }
        ender.join();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P1_P8_a_successful_call_runs_each_task_once(Combination combination) throws Exception {
        var runs = new AtomicInteger[TASKS];
        for (int i = 0; i < TASKS; i++) {
            runs[i] = new AtomicInteger();
        }
        var running = new AtomicInteger();
        var maxRunning = new AtomicInteger();

        combination.run(TASKS, task -> {
            maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            runs[task].incrementAndGet();
            Thread.yield();
            running.decrementAndGet();
            return task;
        });

        assertThat(runs).allSatisfy(count -> assertThat(count).hasValue(1));
        assertThat(running).hasValue(0);
        assertThat(maxRunning).hasValueLessThanOrEqualTo(combination.concurrency(TASKS));
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFastLimited")
    void P3_if_the_first_task_fails_the_number_of_started_tasks_does_not_exceed_the_limit(Combination combination) {
        var started = new AtomicInteger();

        Throwable thrown = catchThrowable(() -> combination.run(20_000, task -> {
            started.incrementAndGet();
            if (task == 0) {
                throw new IOException("disk on fire");
            }
            untilCancelled();
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class).hasMessage("disk on fire");
        assertThat(started).hasValueLessThanOrEqualTo(combination.limit());
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void P3_in_a_cancelled_context_no_task_runs_and_even_a_call_without_tasks_throws(Combination combination) {
        var started = new AtomicInteger();
        CancellableContext parent = Context.current().withCancel();
        var reason = new IllegalStateException("too late");
        parent.cancel(reason);

        for (int n : new int[] {0, 5}) {
            if (n > 0 || combination.form().allowsNoTasks(combination.input())) {
                assertThat(catchThrowable(() -> parent.run(() -> combination.run(n, task -> {
                            started.incrementAndGet();
                            return task;
                        }))))
                        .isInstanceOf(CancelledException.class)
                        .hasCause(reason);
            }
        }

        assertThat(started).hasValue(0);
    }

    private static Class<? extends Throwable> expected(Ending ending) {
        return switch (ending) {
            case FAILURE -> IOException.class;
            case DEADLINE -> DeadlineExceededException.class;
            case INTERRUPT -> InterruptedException.class;
            case PARENT -> CancelledException.class;
        };
    }
}
