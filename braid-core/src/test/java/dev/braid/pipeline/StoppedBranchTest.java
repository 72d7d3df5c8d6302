package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A branch that stops early or fails does not block the other branches, even if the stopped branch is read by a dedicated task. This also
 * holds while the sink is waiting for another branch and has not yet noticed that the first branch has stopped.
 */
class StoppedBranchTest {

    private static final FanOut POLICY = FanOut.limit(2);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static Long failing(long x) {
        if (x == 3) {
            throw new IllegalStateException("disk on fire");
        }
        return x;
    }

    private static Arguments stopped(String how, UnaryOperator<Pipeline<Long>> branch) {
        return Arguments.of(how, branch);
    }

    static Stream<Arguments> endingEarly() {
        return Stream.of(
                stopped("buffer", b -> b.take(3).buffer(9)),
                stopped("buffer that drops", b -> b.take(3).buffer(9, Overflow.DROP_NEWEST, _ -> {})),
                stopped("parallel", b -> b.take(3).parallel(POLICY, x -> x)),
                stopped("balance", b -> b.take(3).balance(2, each -> each)),
                stopped("balance whose branches end early", b -> b.<Long>balance(1, each -> each.take(3)).buffer(9)),
                stopped("broadcast", b -> b.take(3).<Long>broadcast(each -> each)),
                stopped("broadcast whose branches end early", b -> b.<Long>broadcast(each -> each.take(3)).buffer(9)),
                stopped("groupBy", b -> b.take(3).groupBy(_ -> 1, 1, (_, group) -> group)));
    }

    static Stream<Arguments> failing() {
        return Stream.of(
                stopped("buffer", b -> b.map(StoppedBranchTest::failing).buffer(9)),
                stopped("buffer that drops", b -> b.map(StoppedBranchTest::failing).buffer(9, Overflow.DROP_NEWEST, _ -> {})),
                stopped("batch", b -> b.map(StoppedBranchTest::failing).batch(1, SECOND).map(List::getFirst)),
                stopped("before parallel", b -> b.map(StoppedBranchTest::failing).parallel(POLICY, x -> x)),
                stopped("in parallel", b -> b.parallel(POLICY, StoppedBranchTest::failing)),
                stopped("before balance", b -> b.map(StoppedBranchTest::failing).balance(2, each -> each)),
                stopped("in balance", b -> b.balance(1, each -> each.map(StoppedBranchTest::failing))),
                stopped("before broadcast", b -> b.map(StoppedBranchTest::failing).<Long>broadcast(each -> each)),
                stopped("in broadcast", b -> b.<Long>broadcast(each -> each.map(StoppedBranchTest::failing))),
                stopped("before groupBy", b -> b.map(StoppedBranchTest::failing).groupBy(_ -> 1, 1, (_, group) -> group)),
                stopped("key of groupBy", b -> b.groupBy(StoppedBranchTest::failing, 9, (_, group) -> group)));
    }

    /** Zips {@code branch} with a second branch that lags behind it by more elements than a branch can buffer. */
    private static List<Long> paired(UnaryOperator<Pipeline<Long>> branch, List<Long> into) throws InterruptedException {
        Pipeline.range(0, 2_000)
                .broadcast(2, all -> branch.apply(all.get(0)).zip(all.get(1).filter(x -> x >= 1_500), (x, _) -> x))
                .forEach(into::add);
        return into;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endingEarly")
    void P4_a_branch_that_stops_early_does_not_block_the_others(String how, UnaryOperator<Pipeline<Long>> branch) {
        Simulation.inManySchedules(_ -> assertThat(paired(branch, new ArrayList<>())).as(how).containsExactlyInAnyOrder(0L, 1L, 2L));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failing")
    void P4_a_failed_branch_does_not_block_the_others(String how, UnaryOperator<Pipeline<Long>> branch) {
        Simulation.inManySchedules(_ -> {
            Throwable thrown = catchThrowable(() -> paired(branch, new ArrayList<>()));

            assertThat(thrown).as(how).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
        });
    }
}
