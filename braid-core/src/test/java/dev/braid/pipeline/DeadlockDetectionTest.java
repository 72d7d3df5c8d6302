package dev.braid.pipeline;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks in virtual time that deadlocks are detected regardless of the stages involved and of the thread schedule. */
class DeadlockDetectionTest {

    /** {@code sample} wakes up once per period, but the deadlock detector must not conclude that the stage can therefore make progress. */
    @Test
    void P4_a_deadlock_that_involves_sample_is_detected() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many())
                    .broadcast(2, all -> all.get(0)
                            .sample(ofMillis(5))
                            .batch(2)
                            .map(List::getFirst)
                            .interleave(all.get(1)));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    /**
     * While one branch of {@code balance} pulls from upstream, the other branches wait their turn. The detector must treat the waiting
     * branches as blocked too.
     */
    @Test
    void P4_a_deadlock_that_involves_balance_is_detected() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many())
                    .broadcast(2, all -> all.get(0).<Integer>balance(4, each -> each).concat(all.get(1)));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    /** Failing a stage that merely waits downstream of the cycle does not break the deadlock, because nothing reads that failure. */
    @ParameterizedTest
    @MethodSource("readingAhead")
    void P4_a_deadlock_is_detected_even_if_a_stage_outside_the_cycle_also_waits(UnaryOperator<Pipeline<Integer>> stage) {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many()).broadcast(2, all -> all.get(0)
                    .<Integer>partition(_ -> true, (accepted, none) -> stage.apply(accepted).zip(none, Integer::sum))
                    .zip(all.get(1), Integer::sum));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    static Stream<UnaryOperator<Pipeline<Integer>>> readingAhead() {
        return Stream.of(all -> all.sample(ofMillis(5)), all -> all.map(x -> x).buffer(1_000));
    }

    /** Some stages start only on the first request. Until then, the detector must not assume that they can make progress. */
    @ParameterizedTest
    @MethodSource("lagging")
    void P4_a_deadlock_upstream_of_an_unstarted_stage_is_detected(UnaryOperator<Pipeline<Integer>> stage) {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many()).broadcast(2, all -> all.get(0).concat(stage.apply(all.get(1))));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    static Stream<UnaryOperator<Pipeline<Integer>>> lagging() {
        return Stream.of(
                all -> all,
                all -> all.parallel(FanOut.limit(1), x -> x),
                all -> all.parallelUnordered(FanOut.unlimited(), x -> x),
                all -> all.buffer(1),
                all -> all.buffer(1).buffer(1),
                all -> all.buffer(1, Overflow.DROP_NEWEST, _ -> {}),
                all -> all.batch(2, ofSeconds(1)).flatMap(Pipeline::from),
                all -> all.sample(ofSeconds(1)),
                all -> all.debounce(ofSeconds(1)),
                all -> all.balance(2, each -> each),
                all -> all.groupByEvicting(x -> x % 3, 2, (_, each) -> each),
                all -> all.broadcast(x -> x, x -> x),
                all -> all.throttle(1, ofSeconds(1)).parallel(FanOut.limit(2), x -> x).merge(Pipeline.of(1)));
    }

    /**
     * A branch must be closed once its reader has stopped reading. Otherwise the branch's buffer fills up and blocks the other branches.
     */
    @Test
    void P4_a_finished_branch_of_an_interleave_does_not_block_the_other_branches() {
        Simulation.inManySchedules(_ -> assertThat(Pipeline.from(many())
                        .broadcast(2, all -> all.get(0).take(1).parallelUnordered(FanOut.limit(2), x -> x).interleave(all.get(1)))
                        .count())
                .isEqualTo(601));
    }

    private static List<Integer> many() {
        return Stream.iterate(0, i -> i + 1).limit(600).toList();
    }
}
