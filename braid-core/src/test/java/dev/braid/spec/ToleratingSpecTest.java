package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests failure tolerance in every form. {@code quorum} and {@code firstSuccess} ignore the tolerance and apply their own rules. */
class ToleratingSpecTest {

    private static final int TASKS = 40;

    static Stream<Combination> tolerating() {
        return Combination.all()
                .filter(combination -> combination.form() != Form.QUORUM && combination.form() != Form.FIRST_SUCCESS);
    }

    @ParameterizedTest
    @MethodSource("tolerating")
    void P7_failed_tasks_are_omitted_and_the_other_results_stay_in_order(Combination combination) throws Exception {
        for (UnaryOperator<FanOut> with : List.<UnaryOperator<FanOut>>of(
                policy -> policy.tolerating(10), policy -> policy.toleratingFraction(0.25), FanOut::toleratingAll)) {
            var ran = new AtomicInteger();
            FanOut policy = with.apply(combination.policy()).withWindow(4);

            List<Integer> results = combination.run(policy, TASKS, task -> {
                ran.incrementAndGet();
                return failEveryFourth(task);
            });

            assertThat(ran).hasValue(TASKS);
            List<Integer> successes =
                    IntStream.range(0, TASKS).filter(task -> task % 4 != 0).boxed().toList();
            if (combination.form().isOrdered()) {
                assertThat(results).isEqualTo(successes);
            } else if (combination.form() == Form.STREAM) {
                assertThat(results).containsExactlyInAnyOrderElementsOf(successes);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("tolerating")
    void P2_P3_exceeding_the_tolerance_stops_the_run_and_reports_the_earlier_failures_too(Combination combination) {
        int atOnce = combination.concurrency(TASKS);
        var started = new AtomicInteger();
        Throwable[] failures = Stream.generate(() -> new IOException("disk on fire")).limit(3).toArray(Throwable[]::new);
        FanOut policy = combination.policy().tolerating(2).withWindow(TASKS);

        Throwable thrown = catchThrowable(() -> combination.run(policy, TASKS, task -> {
            started.incrementAndGet();
            if (task < 3) {
                throw (IOException) failures[task];
            }
            untilCancelled();
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isIn((Object[]) failures);
        assertThat(all(combination.unwrapped(thrown))).contains(failures);
        assertThat(started).hasValueLessThanOrEqualTo(Math.min(TASKS, atOnce + 2));
    }

    @ParameterizedTest
    @MethodSource("tolerating")
    void P2_exceeding_the_tolerated_fraction_throws_with_the_earlier_failures_suppressed(Combination combination) {
        FanOut policy = combination.policy().toleratingFraction(0.2).withWindow(TASKS);

        Throwable thrown = catchThrowable(() -> combination.run(policy, TASKS, ToleratingSpecTest::failEveryFourth));

        assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class);
        assertThat(all(combination.unwrapped(thrown))).filteredOn(IOException.class::isInstance).hasSizeGreaterThanOrEqualTo(9);
    }

    @ParameterizedTest
    @MethodSource("tolerating")
    void P4_all_tasks_may_fail_if_all_failures_are_tolerated(Combination combination) throws Exception {
        assertThat(combination.run(combination.policy().toleratingAll().withWindow(1), TASKS, task -> {
                    throw new IOException("disk on fire");
                }))
                .isEmpty();
        assertThat(combination.run(combination.policy().toleratingFraction(1), TASKS, task -> {
                    throw new IOException("disk on fire");
                }))
                .isEmpty();
    }

    /** Only the number of required successes determines how many tasks may fail. */
    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#all")
    void quorum_and_firstSuccess_ignore_the_failure_tolerance(Combination combination) throws Exception {
        if (combination.form() == Form.FIRST_SUCCESS) {
            assertThat(combination.run(combination.policy().tolerating(0), TASKS, task -> {
                        if (task < TASKS - 1) {
                            throw new IOException("disk on fire");
                        }
                        return task;
                    }))
                    .containsExactly(TASKS - 1);
        } else if (combination.form() == Form.QUORUM) {
            var waiting = new CountDownLatch(1);
            assertThat(combination.unwrapped(catchThrowable(
                            () -> combination.run(combination.policy().toleratingAll(), TASKS, task -> {
                                if (task == 0) {
                                    throw new IOException("disk on fire");
                                }
                                if (combination.input().isSized()) {
                                    waiting.await(); // blocks until cancelled
                                }
                                return task;
                            }))))
                    .isInstanceOf(IOException.class);
        }
    }

    private static Integer failEveryFourth(Integer task) throws IOException {
        if (task % 4 == 0) {
            throw new IOException("disk " + task + " on fire");
        }
        return task;
    }

    private static List<Throwable> all(Throwable thrown) {
        return Stream.concat(Stream.of(thrown), Arrays.stream(thrown.getSuppressed())).toList();
    }
}
