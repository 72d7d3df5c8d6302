package dev.braid.pipeline.internal.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.pipeline.internal.source.IteratorPull;
import dev.braid.pipeline.internal.stage.ConcatPull;
import dev.braid.pipeline.internal.stage.ParallelPull;
import dev.braid.pipeline.internal.stage.StageFunction;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the cost of reading inputs on the thread that calls {@code forEachOnCaller}. */
class CallerFeedsTest {

    private static final int INPUTS = 100;

    @Test
    void the_caller_polls_only_the_current_one_of_many_concatenated_inputs() {
        Simulation.inFewSchedules(_ -> {
            Stage all = ConcatPull.of(Stream.generate(CallerFeedsTest::parallelInput).limit(INPUTS).toList());
            List<Integer> polledPerResult = new ArrayList<>();

            PipelineRun.callOnCaller(FanOut.unlimited(), _ -> {}, "forEachOnCaller", all, (pull, segment) -> {
                while (pull.next() != Signal.END) {
                    polledPerResult.add(Objects.requireNonNull(segment.feeds).size());
                }
                return null;
            });

            assertThat(polledPerResult).hasSize(2 * INPUTS).containsOnly(1);
        });
    }

    private static Stage parallelInput() {
        Stage source = IteratorPull.of("iterator", List.of(1, 2)::iterator, null);
        return ParallelPull.of(source, ParallelPull.Order.INPUT, null, StageFunction.local(FanOut.limit(2), element -> element));
    }
}
