package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.internal.context.Failures;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how many failures are tolerated, and where they are reported. The behavior that all forms share is tested in
 * {@code dev.braid.spec}.
 */
class ToleratingTest {

    private static final List<Integer> TASKS = IntStream.range(0, 10).boxed().toList();

    @Test
    void the_result_map_omits_the_keys_of_failed_tasks() throws Exception {
        Map<String, Integer> tasks = new LinkedHashMap<>();
        TASKS.forEach(task -> tasks.put("key " + task, task));
        FanOut policy = FanOut.limit(4).tolerating(2);

        assertThat(policy.map(tasks, task -> failing(task, 3, 5)).keySet())
                .containsExactly("key 0", "key 1", "key 2", "key 4", "key 6", "key 7", "key 8", "key 9");
        assertThat(policy.outcomes(tasks, task -> failing(task, 3, 5))).hasSize(10);
        assertThat(policy.collect(tasks, task -> failing(task, 3, 5), Collectors.counting())).isEqualTo(8);
    }

    @Test
    @NullUnmarked
    void null_results_are_kept() throws Exception {
        List<Integer> results = FanOut.limit(4).tolerating(1).map(TASKS, task -> failing(task, 0) % 2 == 0 ? null : task);

        assertThat(results).containsExactly(1, null, 3, null, 5, null, 7, null, 9);
    }

    @Test
    void outcomes_returns_tolerated_failures_but_throws_once_the_tolerance_is_exceeded() throws Exception {
        FanOut policy = FanOut.limit(1).tolerating(1);

        List<Outcome<Integer>> outcomes = policy.outcomes(TASKS, task -> failing(task, 3));
        assertThat(outcomes).hasSize(10);
        assertThat(outcomes.get(3)).isInstanceOf(Outcome.Failure.class);

        Throwable thrown = catchThrowable(() -> policy.outcomes(TASKS, task -> failing(task, 3, 5)));
        assertThat(thrown).hasMessage("task 5");
        assertThat(thrown.getSuppressed()).hasSize(2);
        assertThat(thrown.getSuppressed()[0]).as("the call site").hasMessageContaining("outcomes was called here");
        assertThat(thrown.getSuppressed()[1]).hasMessage("task 3");
    }

    @Test
    void P2_with_a_tolerance_of_zero_the_first_failure_is_thrown() {
        for (FanOut policy : List.of(FanOut.limit(1).tolerating(0), FanOut.limit(1).toleratingFraction(0.09))) {
            assertThat(catchThrowable(() -> policy.map(TASKS, task -> failing(task, 3, 5)))).hasMessage("task 3");
            assertThat(catchThrowable(() -> policy.outcomes(TASKS, task -> failing(task, 3, 5)))).hasMessage("task 3");
        }
    }

    @Test
    void the_last_tolerance_setting_wins() throws Exception {
        FanOut policy = FanOut.limit(1).tolerating(0).toleratingFraction(0.1).toleratingAll();

        assertThat(policy.map(TASKS, task -> failing(task, 1, 2, 3))).hasSize(7);
        assertThatThrownBy(() -> policy.tolerating(2).map(TASKS, task -> failing(task, 1, 2, 3))).hasMessage("task 3");
    }

    @Test
    void the_failure_fraction_is_checked_only_once_the_iterator_is_exhausted() throws Exception {
        var ran = new AtomicInteger();
        FanOut policy = FanOut.limit(1).toleratingFraction(0.2);

        assertThat(policy.map(TASKS.iterator(), task -> failing(task, 0, 1))).hasSize(8);
        Throwable thrown = catchThrowable(() -> policy.map(TASKS.iterator(), task -> {
            ran.incrementAndGet();
            return failing(task, 0, 1, 2);
        }));

        assertThat(thrown).as("the last failure before the iterator ended").hasMessage("task 2");
        assertThat(thrown.getSuppressed()).hasSize(3);
        assertThat(ran).hasValue(10);
    }

    @Test
    void a_failure_after_the_iterator_is_exhausted_can_still_exceed_the_fraction() {
        var ended = new CountDownLatch(1);
        var tasks = new ArrayList<>(TASKS).iterator();
        var ending = new Iterator<Integer>() {
            @Override
            public boolean hasNext() {
                boolean more = tasks.hasNext();
                if (!more) {
                    ended.countDown();
                }
                return more;
            }

            @Override
            public Integer next() {
                return tasks.next();
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).toleratingFraction(0).outcomes(ending, task -> {
            if (task == 0) {
                ended.await();
                Thread.yield();
                throw new IOException("late");
            }
            return task;
        }));

        assertThat(thrown).hasMessage("late");
    }

    @Test
    void P2_exceptions_from_the_iterator_and_the_collector_are_not_tolerated() {
        FanOut policy = FanOut.limit(2).toleratingAll();
        var source = IntStream.range(0, 5).peek(task -> {
            if (task == 3) {
                throw new IllegalStateException("the source");
            }
        });

        assertThatThrownBy(() -> policy.map(source.iterator(), task -> task)).hasMessage("the source");
        assertThatThrownBy(() -> policy.collect(
                        TASKS, task -> task, Collectors.mapping(ToleratingTest::rejected, Collectors.toList())))
                .hasMessage("the collector");
    }

    private static Integer rejected(Integer result) {
        throw new IllegalStateException("the collector");
    }

    @Test
    void P9_tolerated_failures_are_suppressed_in_the_DeadlineExceededException() throws Exception {
        var host = new ManualHost();

        Throwable thrown = catchThrowable(() -> host.call(
                () -> FanOut.limit(1).tolerating(3).withTimeout(Duration.ofSeconds(1)).map(TASKS, task -> {
                    if (task == 3) {
                        Thread.ofPlatform().start(() -> host.advance(Duration.ofSeconds(1)));
                        new CountDownLatch(1).await();
                    }
                    return failing(task, 0, 1);
                })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(thrown.getSuppressed()).extracting(Throwable::getMessage).containsExactly("task 0", "task 1");
    }

    @Test
    void observers_receive_a_tolerated_failure() throws Exception {
        var reported = new ArrayList<Object>();
        FanOut policy = FanOut.limit(1).tolerating(1).withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                if (outcome instanceof Outcome.Failure<?>(Throwable failure, _)) {
                    reported.add(String.valueOf(failure.getMessage()));
                }
            }

            @Override
            public void runEnded(Run run, Summary summary) {
                reported.add(summary.failed());
            }
        });

        policy.forEach(TASKS, task -> failing(task, 4));

        assertThat(reported).containsExactly("task 4", 1L);
    }

    @Test
    void failures_are_still_counted_after_the_limit_on_suppressed_exceptions_is_reached() throws Exception {
        List<Integer> tasks = IntStream.range(0, 3_000).boxed().toList();

        assertThat(FanOut.limit(64).tolerating(2_999).map(tasks, task -> failing(task % 3_000 == 1_500 ? 1 : 0, 0)))
                .containsExactly(1);
        assertThat(catchThrowable(() -> FanOut.limit(64).tolerating(2_999).map(tasks, task -> failing(0, 0)))
                        .getSuppressed())
                .hasSize(Failures.MAX_SUPPRESSED);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MIN_VALUE})
    void a_negative_number_is_rejected(int wrong) {
        assertThatThrownBy(() -> FanOut.limit(1).tolerating(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("FanOut.tolerating(" + wrong
                        + "): the number of failures must not be negative; use toleratingAll() for any number");
    }

    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 1.0000001, 5, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY})
    void a_fraction_outside_of_0_to_1_is_rejected(double wrong) {
        assertThatThrownBy(() -> FanOut.limit(1).toleratingFraction(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("FanOut.toleratingFraction(" + wrong
                        + "): the fraction must be between 0 and 1; use tolerating(…) for a count");
    }

    private static int failing(int task, int... failing) throws IOException {
        for (int each : failing) {
            if (each == task) {
                throw new IOException("task " + task);
            }
        }
        return task;
    }
}
