package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A parallel stage with short tasks keeps its guarantees even if one task unexpectedly blocks. */
@Tag("slow")
class ShortTasksTest {

    private static final int MANY = 20_000;

    /** A parallel stage, ordered or unordered. */
    @FunctionalInterface
    interface Form {
        Pipeline<Long> of(Pipeline<Long> input, FanOut policy, TaskFunction<Long, Long, Exception> function);
    }

    static Stream<Arguments> formsAndLimits() {
        Form ordered = Pipeline::parallel;
        Form unordered = Pipeline::parallelUnordered;
        return Stream.of(2, 3, 8).flatMap(limit -> Stream.of(Arguments.of("ordered", ordered, limit), Arguments.of("unordered", unordered, limit)));
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P7_no_result_is_lost_or_duplicated(String name, Form form, int limit) throws Exception {
        for (int tries = 0; tries < 5; tries++) {
            Phaser meeting = new Phaser(2);
            List<Long> results = form.of(Pipeline.range(0, MANY), FanOut.limit(limit), x -> {
                        if (x % 3_000 > 2_997) { // two consecutive tasks wait for each other
                            meeting.arriveAndAwaitAdvance();
                        }
                        return x;
                    })
                    .toList();

            if (name.equals("ordered")) {
                assertThat(results).isEqualTo(LongStream.range(0, MANY).boxed().toList());
            } else {
                assertThat(results).containsExactlyInAnyOrderElementsOf(LongStream.range(0, MANY).boxed().toList());
            }
        }
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P4_a_task_can_wait_for_later_tasks_within_the_concurrency_limit(String name, Form form, int limit) throws Exception {
        var met = new AtomicInteger();
        Phaser meeting = new Phaser(limit);

        form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit), x -> {
                    if (x >= MANY && x < MANY + limit) {
                        meeting.arriveAndAwaitAdvance();
                        met.incrementAndGet();
                    }
                    return x;
                })
                .count();

        assertThat(met).as(name).hasValue(limit);
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P2_P5_a_failure_interrupts_a_task_that_blocks_after_many_short_tasks(String name, Form form, int limit) {
        var interrupted = new CountDownLatch(1);
        var blocked = new CountDownLatch(1);

        assertThatThrownBy(() -> form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit), x -> {
                            if (x == MANY) {
                                blocked.countDown();
                                try {
                                    new CountDownLatch(1).await();
                                } catch (InterruptedException e) {
                                    interrupted.countDown();
                                    throw e;
                                }
                            }
                            if (x == MANY + 1) {
                                blocked.await();
                                throw new IOException("disk on fire");
                            }
                            return x;
                        })
                        .count())
                .as(name)
                .isInstanceOf(FanOutException.class)
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessage("disk on fire");
        assertThat(interrupted.getCount()).isZero();
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void results_before_a_failure_are_delivered_without_interrupting_the_sink(String name, Form form, int limit) {
        List<List<Long>> batches = new ArrayList<>();
        var blocked = new CountDownLatch(1);

        assertThatThrownBy(() -> form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit), x -> {
                            if (x == MANY) {
                                blocked.countDown();
                                new CountDownLatch(1).await();
                            }
                            if (x == MANY + 1) {
                                blocked.await();
                                throw new IOException("disk on fire");
                            }
                            return x;
                        })
                        .batch(300)
                        .forEach(batch -> {
                            assertThat(Thread.currentThread().isInterrupted()).as(name).isFalse();
                            batches.add(batch);
                        }))
                .hasCauseInstanceOf(IOException.class);

        // The only missing results belong to tasks that were cancelled because they ran concurrently with the failed task.
        assertThat(batches.stream().flatMap(List::stream)).hasSizeGreaterThanOrEqualTo(MANY - limit).contains((long) MANY - limit - 1);
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P8_concurrency_reaches_the_limit_but_never_exceeds_it(String name, Form form, int limit) throws Exception {
        var running = new AtomicInteger();
        var max = new AtomicInteger();
        Phaser meeting = new Phaser(limit);

        form.of(Pipeline.range(0, 3 * MANY), FanOut.limit(limit), x -> {
                    int now = running.incrementAndGet();
                    if (now > max.get()) {
                        max.accumulateAndGet(now, Math::max);
                    }
                    if (x % 4_000 >= 4_000 - limit) { // these tasks wait for each other, and so occupy every slot
                        meeting.arriveAndAwaitAdvance();
                    }
                    running.decrementAndGet();
                    return x;
                })
                .count();

        assertThat(max.get()).as(name).isEqualTo(limit);
    }

    @Test
    void later_tasks_run_while_the_sink_is_busy() throws Exception {
        var started = new AtomicLong();
        var ahead = new CountDownLatch(1);

        Pipeline.range(0, 2 * MANY)
                .parallel(FanOut.limit(2), x -> {
                    started.accumulateAndGet(x, Math::max);
                    if (x == MANY + 4) {
                        ahead.countDown();
                    }
                    return x;
                })
                .forEach(x -> {
                    if (x == MANY) {
                        ahead.await(); // the window of 4 lets tasks run up to 4 elements ahead of the sink
                    }
                });

        assertThat(started).hasValue(2 * MANY - 1);
    }

    /** The sink is woken only once per batch of short tasks, but it must not wait forever for a batch to fill. */
    @Test
    void P7_results_of_short_tasks_are_delivered_while_the_source_is_blocked() throws Exception {
        int every = 1_000;
        List<CountDownLatch> received = Stream.generate(() -> new CountDownLatch(1)).limit(MANY / every).toList();

        long count = Pipeline.range(0, MANY)
                .peek(x -> {
                    if (x % every == every - 1) {
                        received.get((int) (x / every)).await();
                    }
                })
                .parallel(FanOut.perCore(), x -> x)
                .peek(x -> {
                    if (x % every == every - 2) {
                        received.get((int) (x / every)).countDown();
                    }
                })
                .count();

        assertThat(count).isEqualTo(MANY);
    }

    @Test
    void P8_the_window_limits_how_many_tasks_start_after_a_blocked_task() {
        long few = 2_000;
        Simulation.inManySchedules(_ -> {
            var started = new AtomicLong();
            var max = new AtomicLong();

            Pipeline.range(0, 2 * few)
                    .parallel(FanOut.limit(2).withWindow(5), x -> {
                        if (x == few) {
                            Simulation.sleep(1); // gives every task in the window time to start
                            max.set(started.get());
                        }
                        started.accumulateAndGet(x, Math::max);
                        return x;
                    })
                    .count();

            assertThat(max).hasValue(few + 4);
        });
    }

    @Test
    void P1_P4_interrupting_the_caller_cancels_a_task_that_blocks_after_many_short_tasks() throws Exception {
        var blocked = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        var thrown = new ArrayList<Throwable>();

        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                Pipeline.range(0, 2 * MANY)
                        .parallel(FanOut.limit(2), x -> {
                            if (x == MANY) {
                                blocked.countDown();
                                try {
                                    new CountDownLatch(1).await();
                                } finally {
                                    ended.countDown();
                                }
                            }
                            return x;
                        })
                        .count();
            } catch (Throwable t) {
                thrown.add(t);
            }
        });
        blocked.await();
        caller.interrupt();
        caller.join();

        assertThat(ended.getCount()).isZero();
        assertThat(thrown).singleElement().isInstanceOf(InterruptedException.class);
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void take_stops_an_infinite_source_after_many_short_tasks(String name, Form form, int limit) throws Exception {
        for (int tries = 0; tries < 20; tries++) {
            assertThat(form.of(Pipeline.range(0, Long.MAX_VALUE), FanOut.limit(limit), x -> x).take(MANY).count())
                    .as(name)
                    .isEqualTo(MANY);
        }
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P6_recover_replaces_each_element_that_fails_among_short_tasks(String name, Form form, int limit) throws Exception {
        List<Long> recovered = form.of(Pipeline.range(0, MANY), FanOut.limit(limit), x -> {
                    if (x % 1_000 == 999) {
                        throw x % 2_000 == 999 ? new IOException("disk on fire") : new InterruptedException("not Braid's");
                    }
                    return x;
                })
                .recover(failure -> failure instanceof IOException ? -1L : failure instanceof FanOutException ? -2L : -3L)
                .toList();

        assertThat(recovered).as(name).hasSize(MANY);
        assertThat(recovered.stream().filter(x -> x == -1)).hasSize(MANY / 2_000);
        assertThat(recovered.stream().filter(x -> x == -2)).hasSize(MANY / 2_000);
        if (name.equals("ordered")) {
            assertThat(recovered.get(999)).isEqualTo(-1);
            assertThat(recovered.get(MANY - 1)).isEqualTo(-2);
        }
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P6_outcomes_reports_every_failure_among_short_tasks(String name, Form form, int limit) throws Exception {
        List<Outcome<Long>> outcomes = form.of(Pipeline.range(0, MANY), FanOut.limit(limit), x -> {
                    if (x % 1_000 == 999) {
                        throw new IOException("disk on fire");
                    }
                    return x;
                })
                .outcomes()
                .toList();

        assertThat(outcomes).as(name).hasSize(MANY);
        assertThat(outcomes.stream().filter(outcome -> outcome instanceof Outcome.Failure)).hasSize(MANY / 1_000);
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P2_the_first_failure_among_short_tasks_is_thrown_after_the_earlier_results(String name, Form form, int limit) {
        List<Long> received = new ArrayList<>();
        var earlier = new CountDownLatch(MANY);

        assertThatThrownBy(() -> form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit), x -> {
                            if (x == MANY) {
                                earlier.await(); // otherwise an earlier task could be cancelled before it starts
                                throw new IOException("disk on fire");
                            }
                            earlier.countDown();
                            return x;
                        })
                        .forEach(received::add))
                .as(name)
                .hasCauseInstanceOf(IOException.class);

        if (name.equals("ordered")) {
            assertThat(received).isEqualTo(LongStream.range(0, MANY).boxed().toList());
        } else {
            assertThat(received).doesNotContain((long) MANY).doesNotHaveDuplicates(); // later results may overtake the failure
        }
    }

    /** A result is missing either because its own task fails, or because a later task fails and cancels the earlier task. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void P7_no_result_is_emitted_after_a_missing_result(int failing) {
        for (int tries = 0; tries < 5; tries++) {
            List<Long> received = new ArrayList<>();
            var behind = new CountDownLatch(2);

            assertThatThrownBy(() -> Pipeline.range(0, 2 * MANY)
                            .parallel(FanOut.limit(2), x -> {
                                if (x > MANY) {
                                    behind.countDown();
                                }
                                if (x == MANY) {
                                    behind.await();
                                }
                                if (x == MANY && failing > 0) {
                                    new CountDownLatch(1).await(); // blocks until interrupted
                                }
                                if (x == MANY + failing) {
                                    throw new IOException("disk on fire");
                                }
                                return x;
                            })
                            .forEach(received::add))
                    .hasCauseInstanceOf(IOException.class);

            assertThat(received).isEqualTo(LongStream.range(0, MANY).boxed().toList());
        }
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P5_the_interrupt_flag_is_cleared_if_a_short_task_leaves_it_set(String name, Form form, int limit) throws Exception {
        long count = form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit), x -> {
                    if (x % 1_000 == 999) {
                        Thread.currentThread().interrupt();
                    }
                    return x;
                })
                .peek(_ -> assertThat(Thread.currentThread().isInterrupted()).isFalse())
                .count();

        assertThat(count).as(name).isEqualTo(2 * MANY);
    }

    @ParameterizedTest(name = "{0}, limit {2}")
    @MethodSource("formsAndLimits")
    void P2_a_failure_cancels_the_context_of_a_task_that_blocks_after_many_short_tasks(String name, Form form, int limit) {
        var notified = new AtomicInteger();
        var started = new CountDownLatch(1);

        assertThatThrownBy(() -> form.of(Pipeline.range(0, 2 * MANY), FanOut.limit(limit).withoutInterrupts(), x -> {
                            if (x == MANY) {
                                started.countDown();
                                var cancelled = new CountDownLatch(1);
                                Context.current().onCancel(_ -> cancelled.countDown());
                                cancelled.await();
                                notified.incrementAndGet();
                            }
                            if (x == MANY + 1) {
                                started.await();
                                throw new IOException("disk on fire");
                            }
                            return x;
                        })
                        .count())
                .as(name)
                .hasCauseInstanceOf(IOException.class);

        assertThat(notified).hasValue(1);
    }

    @RepeatedTest(5)
    void output_is_flushed_before_a_task_blocks() throws Exception {
        var flushed = new CountDownLatch(1);
        var out = new OutputStream() {
            private int written;

            @Override
            public void write(int b) {
                written++;
            }

            @Override
            public void flush() {
                if (written == 10 * MANY) {
                    flushed.countDown();
                }
            }
        };
        var flushedInTime = new AtomicBoolean();
        byte[] question = {'?'};

        Pipeline.range(0, Long.MAX_VALUE)
                .parallel(FanOut.limit(2), x -> {
                    if (x == 10 * MANY) {
                        flushedInTime.set(flushed.await(5, TimeUnit.MINUTES));
                    }
                    return x;
                })
                .take(10 * MANY + 1)
                .writeTo(out, _ -> question);

        assertThat(flushedInTime).isTrue();
    }
}
