package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the parallel stages, which process elements concurrently under a policy. */
class ParallelTest {

    /** The three parallel stages. */
    enum Kind {
        ORDERED,
        UNORDERED,
        PER_KEY;

        <R> Pipeline<R> of(Pipeline<Integer> elements, FanOut policy, TaskFunction<Integer, R, Exception> function) {
            return switch (this) {
                case ORDERED -> elements.parallel(policy, function);
                case UNORDERED -> elements.parallelUnordered(policy, function);
                case PER_KEY -> elements.parallelPer(element -> element, policy, function);
            };
        }
    }

    private static List<Integer> numbers(int end) {
        return IntStream.range(0, end).boxed().toList();
    }

    @Test
    void P7_results_arrive_in_input_order() {
        Simulation.inManySchedules(simulation -> {
            List<Integer> results = upTo(10)
                    .parallel(FanOut.unlimited(), i -> {
                        Simulation.sleep(10 - i);
                        return i;
                    })
                    .toList();

            assertThat(results).isEqualTo(numbers(10));
            assertThat(simulation.seconds()).as("elapsed seconds, which must equal those of the slowest task").isEqualTo(10);
        });
    }

    @Test
    void P7_unordered_results_arrive_in_completion_order() {
        Simulation.inManySchedules(simulation -> {
            upTo(4).parallelUnordered(FanOut.unlimited(), i -> {
                Simulation.sleep(10 - 2 * i);
                return i;
            }).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("3 at 4", "2 at 6", "1 at 8", "0 at 10");
        });
    }

    @Test
    void P7_an_ordered_result_is_emitted_as_soon_as_all_earlier_results_are_ready() {
        Simulation.inManySchedules(simulation -> {
            upTo(4).parallel(FanOut.unlimited(), i -> {
                Simulation.sleep(i == 1 ? 5 : 2);
                return i;
            }).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 2", "1 at 5", "2 at 5", "3 at 5");
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void P8_concurrency_reaches_the_limit_but_never_exceeds_it(Kind kind) {
        Simulation.inManySchedules(simulation -> {
            var running = new AtomicInteger();
            var max = new AtomicInteger();

            List<Integer> results = kind.of(upTo(30), FanOut.limit(3), i -> {
                max.accumulateAndGet(running.incrementAndGet(), Math::max);
                Simulation.sleep(1);
                running.decrementAndGet();
                return i;
            }).toList();

            assertThat(results).containsExactlyInAnyOrderElementsOf(numbers(30));
            assertThat(max).hasValue(3);
            assertThat(simulation.seconds()).isEqualTo(10);
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void P10_without_a_limit_every_task_may_wait_for_every_other(Kind kind) {
        Simulation.inManySchedules(_ -> {
            var all = new CountDownLatch(100);

            long count = kind.of(upTo(100), FanOut.unlimited(), i -> {
                all.countDown();
                all.await();
                return i;
            }).count();

            assertThat(count).isEqualTo(100);
        });
    }

    @Test
    void P7_P8_the_window_limits_how_many_tasks_start_while_the_first_task_is_running() {
        Simulation.inManySchedules(simulation -> {
            var started = new AtomicInteger();
            simulation.noteAt(50, started::get);

            List<Integer> results = upTo(100)
                    .parallel(FanOut.limit(2).withWindow(7), i -> {
                        started.incrementAndGet();
                        Simulation.sleep(i == 0 ? 100 : 1);
                        return i;
                    })
                    .toList();

            assertThat(results).isEqualTo(numbers(100));
            assertThat(simulation.notes()).containsExactly("7 at 50");
        });
    }

    @Test
    void P8_a_slow_first_task_does_not_hold_back_unordered_results() {
        Simulation.inManySchedules(simulation -> {
            List<Integer> results = upTo(21)
                    .parallelUnordered(FanOut.limit(2), i -> {
                        Simulation.sleep(i == 0 ? 100 : 1);
                        return i;
                    })
                    .peek(i -> simulation.note(i < 20 ? "one" : "twenty"))
                    .toList();

            assertThat(results.getLast()).isZero();
            assertThat(simulation.notes()).contains("twenty at 20");
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void P8_the_window_limits_how_far_tasks_run_ahead_of_a_slow_sink(Kind kind) {
        Simulation.inManySchedules(simulation -> {
            var started = new AtomicInteger();

            kind.of(upTo(100), FanOut.limit(2).withWindow(5), i -> {
                started.incrementAndGet();
                return i;
            }).take(10).forEach(_ -> {
                Simulation.sleep(1);
                simulation.note(started.get() - simulation.seconds() <= 5 + 2);
            });

            assertThat(simulation.notes()).hasSize(10).allMatch(note -> note.startsWith("true"), "within the bound");
        });
    }

    @Test
    void P4_the_window_does_not_shrink_when_tasks_block_repeatedly() throws Exception {
        var meeting = new Phaser(2);

        assertThat(Pipeline.range(0, 600_000)
                        .parallel(FanOut.unlimited().withWindow(2), x -> {
                            if (x % 20_000 > 19_997) { // two consecutive tasks wait for each other
                                meeting.arriveAndAwaitAdvance();
                            }
                            return x;
                        })
                        .count())
                .isEqualTo(600_000);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void upstream_stages_run_on_only_one_thread_at_a_time(Kind kind) {
        Simulation.inManySchedules(_ -> {
            var inside = new AtomicInteger();
            Pipeline<Integer> elements = upTo(50).map(i -> {
                assertThat(inside.incrementAndGet()).isEqualTo(1);
                Thread.yield();
                inside.decrementAndGet();
                return i;
            });

            assertThat(kind.of(elements, FanOut.limit(4), i -> i).count()).isEqualTo(50);
        });
    }

    @Test
    void elements_run_sequentially_within_a_key_and_concurrently_across_keys() {
        Simulation.inManySchedules(simulation -> {
            ConcurrentHashMap<Integer, AtomicInteger> running = new ConcurrentHashMap<>();

            List<Integer> results = upTo(30)
                    .parallelPer(i -> i % 3, FanOut.unlimited(), i -> {
                        AtomicInteger ofKey = running.computeIfAbsent(i % 3, _ -> new AtomicInteger());
                        assertThat(ofKey.incrementAndGet()).isEqualTo(1);
                        Simulation.sleep(1 + i % 3);
                        ofKey.decrementAndGet();
                        return i;
                    })
                    .toList();

            assertThat(results).hasSize(30);
            for (int key = 0; key < 3; key++) {
                int of = key;
                assertThat(results.stream().filter(i -> i % 3 == of))
                        .as("the results for one key")
                        .containsExactlyElementsOf(numbers(30).stream().filter(i -> i % 3 == of).toList());
            }
            assertThat(simulation.seconds()).as("elapsed seconds, which must equal those of the slowest key").isEqualTo(30);
        });
    }

    @Test
    void the_elements_of_a_key_keep_their_order_under_a_limit() {
        Simulation.inManySchedules(_ -> {
            List<Integer> results = upTo(100)
                    .parallelPer(i -> i % 7, FanOut.limit(3), i -> {
                        Simulation.sleep(i * 31 % 5);
                        return i;
                    })
                    .toList();

            assertThat(results).hasSize(100);
            for (int key = 0; key < 7; key++) {
                int of = key;
                assertThat(results.stream().filter(i -> i % 7 == of)).isSorted();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void each_element_is_retried_according_to_the_policy(Kind kind) {
        Simulation.inManySchedules(simulation -> {
            var attempts = new ConcurrentHashMap<Integer, Integer>();
            FanOut policy = FanOut.limit(4).withRetry(Retry.times(2).backoff(ofSeconds(1)));

            List<Integer> results = kind.of(upTo(4), policy, i -> {
                if (attempts.merge(i, 1, Integer::sum) < 3) {
                    throw new IOException("not yet");
                }
                return i;
            }).toList();

            assertThat(results).containsExactlyInAnyOrder(0, 1, 2, 3);
            assertThat(attempts.values()).containsOnly(3);
            assertThat(simulation.seconds()).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void the_task_timeout_of_the_policy_applies_to_each_element(Kind kind) {
        Simulation.inManySchedules(simulation -> {
            FanOut policy = FanOut.limit(2).withTaskTimeout(ofSeconds(3));

            Throwable thrown = catchThrowable(() -> kind.of(upTo(3), policy, i -> {
                Simulation.sleep(i == 1 ? 100 : 1);
                return i;
            }).count());

            assertThat(thrown).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void tolerated_failures_are_omitted_from_the_results(Kind kind) throws Exception {
        List<Integer> results = kind.of(upTo(10), FanOut.limit(2).tolerating(3), ParallelTest::failingAtMultiplesOf4).toList();

        assertThat(results).containsExactlyInAnyOrder(1, 2, 3, 5, 6, 7, 9);
        assertThat(kind.of(upTo(10), FanOut.limit(2).toleratingAll(), i -> {
            throw new IOException("at " + i);
        }).count()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void the_failure_that_exceeds_the_tolerance_is_thrown(Kind kind) {
        assertThatThrownBy(() -> kind.of(upTo(10), FanOut.limit(1).tolerating(2), ParallelTest::failingAtMultiplesOf4).count())
                .isInstanceOf(FanOutException.class)
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessage("at 8");
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void tolerated_failures_are_counted_per_run(Kind kind) throws Exception {
        Pipeline<Integer> pipeline = kind.of(upTo(10), FanOut.limit(2).tolerating(3), ParallelTest::failingAtMultiplesOf4);

        assertThat(pipeline.count()).isEqualTo(7);
        assertThat(pipeline.count()).isEqualTo(7);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void failures_upstream_are_not_tolerated(Kind kind) {
        Pipeline<Integer> failing = upTo(10).map(ParallelTest::failingAtMultiplesOf4);

        assertThatThrownBy(() -> kind.of(failing, FanOut.limit(2).toleratingAll(), i -> i).count())
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(IOException.class);
    }

    private static int failingAtMultiplesOf4(int i) throws IOException {
        if (i % 4 == 0) {
            throw new IOException("at " + i);
        }
        return i;
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    @SuppressWarnings("NullAway")
    void a_null_result_fails_with_a_message_that_identifies_the_stage(Kind kind) {
        assertThatThrownBy(() -> kind.<Integer>of(upTo(3), FanOut.limit(2), _ -> null).count())
                .isInstanceOf(NullPointerException.class)
                .hasMessageContaining("parallel");
    }

    @Test
    void P1_P2_P3_the_first_failure_cancels_the_other_tasks_and_is_thrown_after_the_earlier_results() {
        Simulation.inManySchedules(_ -> {
            var started = new AtomicInteger();
            var interrupted = new AtomicInteger();
            List<Integer> arrived = Collections.synchronizedList(new ArrayList<>());

            Throwable thrown = catchThrowable(() -> upTo(1_000)
                    .parallel(FanOut.limit(4), i -> {
                        started.incrementAndGet();
                        if (i == 10) {
                            Simulation.sleep(5);
                            throw new IOException("disk on fire");
                        } else if (i > 10) {
                            try {
                                untilCancelled();
                            } finally {
                                interrupted.incrementAndGet();
                            }
                        }
                        return i;
                    })
                    .forEach(arrived::add));

            assertThat(thrown).isInstanceOf(FanOutException.class).cause().hasMessage("disk on fire");
            assertThat(arrived).isEqualTo(numbers(10));
            assertThat(started).hasValue(14);
            assertThat(interrupted).hasValue(3);
        });
    }

    @Test
    void consecutive_parallel_stages_run_concurrently() {
        Simulation.inManySchedules(simulation -> {
            TaskFunction<Integer, Integer, Exception> slow = i -> {
                Simulation.sleep(1);
                return i;
            };

            List<Integer> results = upTo(20).parallel(FanOut.limit(2), slow).parallel(FanOut.limit(2), slow).toList();

            assertThat(results).isEqualTo(numbers(20));
            assertThat(simulation.seconds()).isEqualTo(11);
        });
    }

    @Test
    void P8_nested_pipelines_have_independent_concurrency_limits() {
        Simulation.inManySchedules(simulation -> {
            long sum = upTo(4)
                    .parallel(FanOut.limit(2), i -> upTo(4).parallel(FanOut.limit(2), j -> {
                        Simulation.sleep(1);
                        return i * j;
                    }).fold(0, Integer::sum))
                    .fold(0, Integer::sum);

            assertThat(sum).isEqualTo(36);
            assertThat(simulation.seconds()).isEqualTo(4);
        });
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void the_observers_of_the_policy_see_each_element(Kind kind) throws Exception {
        var ended = new ConcurrentHashMap<Long, String>();
        var observer = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                ended.put(task.index(), Outcomes.text(outcome));
            }
        };

        kind.of(upTo(3), FanOut.limit(2).withObserver(observer), i -> "r" + i).count();

        assertThat(ended).hasSize(3).containsEntry(0L, "r0 at 1").containsEntry(2L, "r2 at 1");
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void P4_a_blocked_source_does_not_hold_back_results(Kind kind) {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> slowing = Pipeline.unfold(0, i -> {
                Simulation.sleep(10 * i);
                return i == 3 ? Optional.empty() : Optional.of(new Unfolded<>(i, i + 1));
            });

            kind.of(slowing, FanOut.limit(4), i -> i).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 0", "1 at 10", "2 at 30");
        });
    }
}
