package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Failed elements must not disturb time-based stages, for example by stalling {@code sample} or by making {@code debounce} emit an element
 * in the middle of a burst.
 */
class FailedElementsInTimedStagesTest {

    /**
     * Returns the stages that keep only the latest element. Elements arrive every 2 s, and the durations are odd numbers of seconds, so no
     * timer expires just as an element arrives.
     */
    static Stream<Named<UnaryOperator<Pipeline<Long>>>> thinningStages() {
        return Stream.of(
                Named.of("sample", in -> in.sample(ofSeconds(1_001))),
                Named.of("debounce", in -> in.debounce(ofSeconds(5))));
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> timedStages() {
        return Stream.concat(thinningStages(), Stream.of(
                Named.of("throttle", in -> in.throttle(1_000, ofSeconds(10))),
                Named.of("idleTimeout", in -> in.idleTimeout(ofSeconds(10))),
                Named.of("batch", in -> in.batch(10, ofSeconds(10)).flatMapAll(batch -> batch)),
                Named.of("batchByWeight", in -> in.batchByWeight(10, ofSeconds(10), _ -> 1L).flatMapAll(batch -> batch))));
    }

    private static Long failIf(boolean isBad, Long number) throws IOException {
        if (isBad) {
            throw new IOException(number.toString());
        }
        return number;
    }

    private static Pipeline<Long> everyTwoSeconds(long count) {
        return Pipeline.range(0, count).peek(_ -> Simulation.sleep(2));
    }

    /** Replaces each failed element with the negative of its number. */
    private static Pipeline<Long> recovered(Pipeline<Long> numbers) {
        return numbers.recover(failure -> -Long.parseLong(failure.getMessage()));
    }

    private static List<String> timeline(Simulation simulation, Pipeline<Long> numbers) throws InterruptedException {
        return recovered(numbers).map(number -> number + " at " + simulation.seconds()).toList();
    }

    @ParameterizedTest
    @MethodSource("timedStages")
    void failed_elements_do_not_slow_the_source(UnaryOperator<Pipeline<Long>> stage) {
        Simulation.inFewSchedules(simulation -> {
            List<Throwable> failures = new ArrayList<>();
            Pipeline<Long> feed = Pipeline.range(0, 1_500).map(i -> failIf(i % 100 == 50 || (i > 500 && i < 1_200), i));

            stage.apply(feed).dropFailed(failures::add).count();

            assertThat(simulation.seconds()).isZero();
            assertThat(failures).hasSize(707).extracting(failure -> Long.valueOf(failure.getMessage())).isSorted();
        });
    }

    @ParameterizedTest
    @MethodSource("thinningStages")
    void failed_elements_keep_their_order_and_cause_no_extra_elements(UnaryOperator<Pipeline<Long>> stage) {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> thinned = stage.apply(everyTwoSeconds(7).map(i -> failIf(i == 3 || i == 6, i)));

            assertThat(timeline(simulation, thinned)).containsExactly("-3 at 10", "5 at 14", "-6 at 14");
        });
    }

    @ParameterizedTest
    @MethodSource("thinningStages")
    void a_failed_element_is_forwarded_immediately_if_no_element_is_pending(UnaryOperator<Pipeline<Long>> stage) {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> thinned = stage.apply(everyTwoSeconds(3).map(i -> failIf(i < 2, i + 1)));

            assertThat(timeline(simulation, thinned)).containsExactly("-1 at 2", "-2 at 4", "3 at 6");
        });
    }

    @ParameterizedTest
    @MethodSource("thinningStages")
    void at_most_256_failed_elements_queue_behind_a_pending_element(UnaryOperator<Pipeline<Long>> stage) {
        Simulation.inFewSchedules(_ -> {
            List<Long> received = recovered(stage.apply(Pipeline.range(0, 301).map(i -> failIf(i > 0, i)))).toList();

            assertThat(received).filteredOn(i -> i != 0).isEqualTo(LongStream.rangeClosed(1, 300).map(i -> -i).boxed().toList());
            assertThat(received.indexOf(0L)).isEqualTo(300 - 256);
        });
    }

    @Test
    void failed_elements_do_not_prolong_the_quiet_time_of_debounce() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> debounced = everyTwoSeconds(5).map(i -> failIf(i > 0, i)).debounce(ofSeconds(5));

            assertThat(timeline(simulation, debounced)).containsExactly("0 at 7", "-1 at 7", "-2 at 7", "-3 at 8", "-4 at 10");
        });
    }

    @Test
    void time_spent_on_handling_failures_does_not_make_debounce_split_a_burst() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Long> burst = Pipeline.range(0, 20).map(i -> failIf(i % 2 == 0, i));

            assertThat(burst.debounce(ofSeconds(1)).dropFailed(_ -> Simulation.sleep(2)).toList()).containsExactly(19L);
        });
    }

    @Test
    void a_flood_of_failed_elements_does_not_keep_debounce_from_emitting() {
        Simulation.inFewSchedules(_ -> {
            Pipeline<Long> flood = Pipeline.range(0, Long.MAX_VALUE).map(i -> failIf(i > 0, i));

            assertThat(flood.debounce(ofSeconds(5)).dropFailed(_ -> Simulation.sleep(1)).first()).contains(0L);
        });
    }

    @Test
    void a_slow_reader_of_sample_catches_up_after_a_failed_element() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Long> sampled = everyTwoSeconds(60).map(i -> failIf(i == 3, i)).sample(ofSeconds(3));

            List<Long> received = recovered(sampled).peek(_ -> Simulation.sleep(20)).toList();

            assertThat(received).containsExactly(0L, -3L, 10L, 30L, 40L, 50L, 59L);
        });
    }

    @Test
    void P4_a_deadlock_is_detected_when_sample_is_blocked_by_failed_elements() {
        Simulation.inFewSchedules(_ -> {
            Pipeline<Long> stuck = Pipeline.range(0, 2_000).broadcast(2, all -> {
                Pipeline<Long> failures = recovered(all.get(1).map(i -> failIf(true, i)).sample(ofSeconds(1)));
                return failures.zip(all.get(0).drop(1_000), Long::sum);
            });

            assertThatThrownBy(stuck::count).hasMessageStartingWith("the pipeline is stuck");
        });
    }
}
