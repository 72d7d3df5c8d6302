package dev.braid.pipeline;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.TaskTimeoutException;
import dev.braid.channel.Channel;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Sources and stages that depend on time, in virtual time. */
class TimedStagesTest {

    private static final Duration HUGE = ofSeconds(Long.MAX_VALUE);

    /** Emits 0, 1, 2 and so on at the given times, in seconds. At the last of these times, the source completes instead of emitting. */
    private static Pipeline<Integer> emittingAt(Simulation simulation, int... seconds) {
        return Pipeline.generate(emitter -> {
            for (int i = 0; i < seconds.length; i++) {
                Simulation.sleep((int) (seconds[i] - simulation.seconds()));
                if (i < seconds.length - 1) {
                    emitter.emit(i);
                }
            }
        });
    }

    // Ticks

    @Test
    void ticks_emits_once_per_period() {
        Simulation.inManySchedules(simulation -> {
            List<Instant> ticks = Pipeline.ticks(ofSeconds(3)).peek(_ -> simulation.note("tick")).take(4).toList();

            assertThat(simulation.notes()).containsExactly("tick at 3", "tick at 6", "tick at 9", "tick at 12");
            for (int i = 1; i < 4; i++) {
                assertThat(Duration.between(ticks.get(i - 1), ticks.get(i))).isEqualTo(ofSeconds(3));
            }
        });
    }

    @Test
    void missed_ticks_are_skipped_and_later_ticks_stay_on_schedule() {
        Simulation.inManySchedules(simulation -> {
            Pipeline.ticks(ofSeconds(2)).take(4).forEach(tick -> {
                simulation.note("tick");
                if (simulation.seconds() == 4) {
                    Simulation.sleep(5);
                }
            });

            // The consumer is busy from 4 s to 9 s, so the tick due at 6 s is late and the tick due at 8 s is skipped.
            assertThat(simulation.notes()).startsWith("tick at 2", "tick at 4");
            assertThat(simulation.notes()).hasSize(4).last().matches(note -> note.endsWith("at 10") || note.endsWith("at 12"));
        });
    }

    @Test
    void an_interrupt_aborts_the_wait_for_a_tick_in_the_distant_future() {
        Simulation.inManySchedules(simulation -> {
            Thread caller = Thread.currentThread();
            simulation.runConcurrently(() -> {
                Simulation.sleep(100);
                caller.interrupt();
            });

            assertThat(catchThrowable(() -> Pipeline.ticks(HUGE).count())).isInstanceOf(InterruptedException.class);
        });
    }

    // Batches

    @Test
    void a_timed_batch_is_emitted_when_it_is_full_or_times_out() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 0, 1, 4, 4, 4, 10, 11).batch(3, ofSeconds(2)).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("[0, 1] at 2", "[2, 3, 4] at 4", "[5] at 11");
        });
    }

    @Test
    void a_timed_batchByWeight_emits_a_batch_when_it_is_full_or_times_out() {
        Simulation.inManySchedules(simulation -> {
            // Element i weighs i. Element 3 does not fit into the second batch, and therefore starts a third batch. The third batch's timer
            // starts when the second batch is emitted.
            emittingAt(simulation, 0, 1, 4, 5, 9, 10, 30).batchByWeight(4, ofSeconds(2), i -> (long) i).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("[0, 1] at 2", "[2] at 5", "[3] at 7", "[4] at 9", "[5] at 10");
        });
    }

    @Test
    void batchByWeight_emits_a_batch_of_the_maximum_size_without_waiting_for_the_timeout() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 0, 1, 2, 30).batchByWeight(100, 2, ofSeconds(5), _ -> 1L).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("[0, 1] at 1", "[2] at 7");
        });
    }

    @Test
    void the_batch_timer_starts_when_the_first_element_arrives() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 5, 6, 7, 20).batch(100, ofSeconds(3)).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("[0, 1, 2] at 8");
        });
    }

    @Test
    void the_next_batch_fills_while_the_consumer_is_busy() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 0, 1, 2, 3, 30).batch(2, ofSeconds(5)).forEach(list -> {
                simulation.note(list);
                Simulation.sleep(10);
            });

            assertThat(simulation.notes()).containsExactly("[0, 1] at 1", "[2, 3] at 11");
        });
    }

    @Test
    void a_failure_flushes_an_incomplete_timed_batch_at_once() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> failing = Pipeline.generate(emitter -> {
                emitter.emit(1);
                emitter.emit(2);
                Simulation.sleep(1);
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> failing.batch(3, ofSeconds(60)).forEach(simulation::note));

            assertThat(thrown).isInstanceOf(IllegalStateException.class);
            assertThat(simulation.notes()).containsExactly("[1, 2] at 1");
        });
    }

    @Test
    void extremely_long_durations_are_accepted() throws Exception {
        assertThat(Pipeline.of(1, 2, 3).batch(2, HUGE).toList()).containsExactly(List.of(1, 2), List.of(3));
        assertThat(Pipeline.of(1, 2, 3).debounce(HUGE).toList()).containsExactly(3);
        assertThat(Pipeline.of(1, 2, 3).batchByWeight(2, HUGE, _ -> 1L).toList()).containsExactly(List.of(1, 2), List.of(3));
        assertThat(Pipeline.of(1, 2, 3).idleTimeout(HUGE).toList()).containsExactly(1, 2, 3);
        assertThat(Pipeline.of(1, 2, 3).throttle(3, HUGE).toList()).containsExactly(1, 2, 3);
        assertThat(Pipeline.of(1, 2, 3).batch(Integer.MAX_VALUE, HUGE).toList()).containsExactly(List.of(1, 2, 3));
    }

    // Throttle

    @Test
    void throttle_enforces_its_rate_in_every_period_without_unnecessary_delay() {
        Simulation.inManySchedules(simulation -> {
            List<Long> times = Collections.synchronizedList(new ArrayList<>());

            Pipeline.from(IntStream.range(0, 10).boxed().toList())
                    .throttle(2, ofSeconds(5))
                    .forEach(_ -> times.add(simulation.seconds()));

            assertThat(times).hasSize(10);
            for (int i = 2; i < 10; i++) {
                assertThat(times.get(i) - times.get(i - 2)).as("seconds between elements %s and %s", i - 2, i).isGreaterThanOrEqualTo(5);
            }
            assertThat(times.getLast()).isLessThanOrEqualTo(23);
        });
    }

    @Test
    void throttle_still_enforces_its_rate_after_a_pause() {
        Simulation.inManySchedules(simulation -> {
            List<Long> times = Collections.synchronizedList(new ArrayList<>());

            emittingAt(simulation, 0, 9, 9, 9, 9, 9, 40).throttle(2, ofSeconds(10)).forEach(_ -> times.add(simulation.seconds()));

            assertThat(times).hasSize(6);
            for (int i = 2; i < 6; i++) {
                assertThat(times.get(i) - times.get(i - 2))
                        .as("seconds between elements %s and %s in %s", i - 2, i, times).isGreaterThanOrEqualTo(10);
            }
        });
    }

    @Test
    void throttle_does_not_delay_a_slow_source() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 1, 4, 7, 9).throttle(1, ofSeconds(3)).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 1", "1 at 4", "2 at 7");
        });
    }

    @Test
    void throttle_does_not_preallocate_memory_for_its_limit() throws Exception {
        assertThat(Pipeline.of(1, 2).throttle(Integer.MAX_VALUE, ofSeconds(1)).count()).isEqualTo(2);
    }

    // Idle timeouts

    private static Throwable failureOf(Pipeline<Integer> pipeline, Simulation simulation) {
        return catchThrowable(() -> pipeline.forEach(simulation::note));
    }

    @Test
    void idleTimeout_fails_if_no_element_arrives_within_the_timeout() {
        Simulation.inManySchedules(simulation -> {
            Throwable thrown = failureOf(emittingAt(simulation, 2, 5, 9, 99).idleTimeout(ofSeconds(5)), simulation);

            assertThat(simulation.notes()).containsExactly("0 at 2", "1 at 5", "2 at 9");
            assertThat(simulation.seconds()).as("seconds until the idle timeout stopped the source").isEqualTo(14);
            assertThat(thrown)
                    .isInstanceOfSatisfying(TaskTimeoutException.class, e -> assertThat(e.timeout()).isEqualTo(ofSeconds(5)))
                    .hasMessage("Pipeline.idleTimeout: no element arrived for 5 s after 3 elements; check the source, or"
                            + " increase the timeout");
        });
    }

    @Test
    void idleTimeout_also_applies_while_waiting_for_the_first_element_or_for_completion() {
        Simulation.inManySchedules(simulation -> {
            assertThat(failureOf(emittingAt(simulation, 6, 7).idleTimeout(ofSeconds(5)), simulation))
                    .hasMessageContaining("after 0 elements");
            assertThat(simulation.seconds()).isEqualTo(5);

            assertThat(failureOf(emittingAt(simulation, 6, 99).idleTimeout(ofSeconds(5)), simulation))
                    .hasMessageContaining("after 1 element;");
            assertThat(simulation.seconds()).isEqualTo(11);
        });
    }

    @Test
    void idleTimeout_does_not_count_time_without_downstream_demand() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 0, 20, 21).idleTimeout(ofSeconds(5)).forEach(element -> {
                simulation.note(element);
                Simulation.sleep(17);
            });

            assertThat(simulation.notes()).containsExactly("0 at 0", "1 at 20");
        });
    }

    /**
     * The ways to split a source into two branches: one that {@code idleTimeout} watches, and a sibling that receives most or all of the
     * elements.
     */
    enum Split {
        BROADCAST,
        PARTITION,
        GROUP_BY;

        Pipeline<Long> apply(Pipeline<Long> source, UnaryOperator<Pipeline<Long>> watched, UnaryOperator<Pipeline<Long>> sibling) {
            return switch (this) {
                case BROADCAST -> source.broadcast(2, all -> watched.apply(all.get(0)).merge(sibling.apply(all.get(1).buffer(2))));
                case PARTITION -> source.partition(n -> n == 0, (zero, rest) -> watched.apply(zero).merge(sibling.apply(rest.buffer(2))));
                case GROUP_BY ->
                        source.groupBy(n -> n == 0, 2, (isZero, group) -> isZero ? watched.apply(group) : sibling.apply(group.buffer(2)));
            };
        }
    }

    private static Pipeline<Long> slowly(Pipeline<Long> elements) {
        return elements.peek(_ -> Simulation.sleep(10));
    }

    @ParameterizedTest
    @EnumSource
    void idleTimeout_does_not_count_time_during_which_a_slow_sibling_branch_blocks_the_source(Split split) {
        Simulation.inFewSchedules(_ -> {
            Pipeline<Long> all = split.apply(Pipeline.range(0, 12), branch -> branch.idleTimeout(ofSeconds(5)), TimedStagesTest::slowly);

            assertThat(all.count()).isEqualTo(split == Split.BROADCAST ? 24 : 12);
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> stagesThatWaitInTheirOwnWay() {
        return Stream.of(
                Named.of("balance", branch -> branch.balance(2, shared -> shared)),
                Named.of("idleTimeout", branch -> branch.idleTimeout(ofSeconds(500))));
    }

    @ParameterizedTest
    @MethodSource("stagesThatWaitInTheirOwnWay")
    void a_slow_sibling_branch_does_not_trigger_idleTimeout_even_with_other_stages_in_between(UnaryOperator<Pipeline<Long>> between) {
        Simulation.inManySchedules(_ -> {
            Pipeline<Long> all = Split.BROADCAST.apply(
                    Pipeline.range(0, 12), branch -> between.apply(branch).idleTimeout(ofSeconds(5)), TimedStagesTest::slowly);

            assertThat(all.count()).isEqualTo(24);
        });
    }

    @ParameterizedTest
    @MethodSource("stagesThatWaitInTheirOwnWay")
    void a_silent_source_triggers_idleTimeout_even_with_other_stages_in_between(UnaryOperator<Pipeline<Long>> between) {
        Simulation.inFewSchedules(simulation -> {
            Pipeline<Long> source = Pipeline.range(0, 2).peek(n -> Simulation.sleep(n == 0 ? 0 : 1_000));
            Pipeline<Long> all = Split.BROADCAST.apply(source, branch -> between.apply(branch).idleTimeout(ofSeconds(5)), same -> same);

            assertThat(catchThrowable(all::count)).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @ParameterizedTest
    @EnumSource
    void idleTimeout_in_a_branch_still_notices_a_silent_source(Split split) {
        Simulation.inFewSchedules(simulation -> {
            Pipeline<Long> source = Pipeline.range(0, 9).peek(n -> Simulation.sleep(n == 8 ? 1_000 : 0));
            Pipeline<Long> all = split.apply(source, branch -> branch.idleTimeout(ofSeconds(5)), TimedStagesTest::slowly);

            assertThat(catchThrowable(all::count)).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds())
                    .as("seconds until the timeout, including backpressure from the slow branch").isBetween(40L, 90L);
        });
    }

    @Test
    void idleTimeout_detects_a_hanging_function_in_the_same_branch() {
        Simulation.inFewSchedules(simulation -> {
            Pipeline<Long> all = Split.BROADCAST.apply(
                    Pipeline.range(0, 1_000),
                    branch -> branch.peek(_ -> Simulation.sleep(1_000)).idleTimeout(ofSeconds(5)),
                    branch -> branch);

            assertThat(catchThrowable(all::count)).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @Test
    void idleTimeout_fires_if_a_filter_after_a_buffer_drops_every_element() {
        Simulation.inFewSchedules(simulation -> {
            Pipeline<Long> none = Pipeline.range(0, 1_000)
                    // Emits in bursts, so that the buffer's writer and reader both have to wait.
                    .peek(n -> Simulation.sleep(n % 4 == 0 ? 1 : 0))
                    .buffer(1)
                    .filter(_ -> false);

            assertThat(catchThrowable(none.idleTimeout(ofSeconds(5))::count)).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @Test
    void P4_a_deadlock_is_detected_when_an_unread_sibling_blocks_a_branch_with_an_idleTimeout() {
        Simulation.inFewSchedules(_ -> {
            Pipeline<Long> all = Pipeline.range(0, 1_000).broadcast(2, both -> both.get(0).idleTimeout(ofSeconds(5)).concat(both.get(1)));

            assertThat(catchThrowable(all::count)).hasMessageContaining("the pipeline is stuck");
        });
    }

    @Test
    void idleTimeout_stops_any_interruptible_source() {
        Simulation.inManySchedules(simulation -> {
            Channel<Integer> channel = Channel.buffered(1);
            channel.send(1);
            Pipeline<Integer> blocked = Pipeline.<Integer>generate(_ -> new CountDownLatch(1).await());

            assertThat(failureOf(Pipeline.from(channel).idleTimeout(ofSeconds(5)), simulation)).hasMessageContaining("after 1 element;");
            assertThat(failureOf(blocked.idleTimeout(ofSeconds(5)), simulation)).hasMessageContaining("after 0 elements");

            assertThat(simulation.seconds()).isEqualTo(10);
        });
    }

    @Test
    void a_partial_batch_is_emitted_before_an_idle_timeout_is_thrown() {
        Simulation.inManySchedules(simulation -> {
            Throwable thrown = catchThrowable(
                    () -> emittingAt(simulation, 0, 1, 99).idleTimeout(ofSeconds(5)).batch(10).forEach(simulation::note));

            assertThat(thrown).isInstanceOf(TaskTimeoutException.class);
            assertThat(simulation.notes()).containsExactly("[0, 1] at 6");
        });
    }

    // Debounce

    @Test
    void debounce_emits_an_element_after_a_quiet_period_or_when_the_source_completes() {
        Simulation.inManySchedules(simulation -> {
            emittingAt(simulation, 0, 1, 2, 7, 20, 21, 22).debounce(ofSeconds(3)).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("2 at 5", "3 at 10", "5 at 22");
        });
    }

    @Test
    void debounce_without_elements_emits_nothing() throws Exception {
        assertThat(Pipeline.empty().debounce(ofMillis(1)).toList()).isEmpty();
    }

    @Test
    void debounce_emits_the_last_element_before_a_failure() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> failing = Pipeline.generate(emitter -> {
                emitter.emit(1);
                emitter.emit(2);
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> failing.debounce(ofSeconds(3)).forEach(simulation::note));

            assertThat(thrown).isInstanceOf(IllegalStateException.class);
            assertThat(simulation.notes()).containsExactly("2 at 0");
        });
    }

    @Test
    void an_early_stop_does_not_wait_for_timers() {
        Simulation.inManySchedules(simulation -> {
            assertThat(emittingAt(simulation, 0, 1, 100).batch(1, ofSeconds(50)).first()).contains(List.of(0));
            assertThat(emittingAt(simulation, 0, 1, 100).throttle(1, ofSeconds(50)).first()).contains(0);
            assertThat(Pipeline.ticks(ofSeconds(50)).merge(Pipeline.of(Instant.EPOCH)).first()).contains(Instant.EPOCH);

            assertThat(simulation.seconds()).isZero();
        });
    }
}
