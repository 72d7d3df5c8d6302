package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.pipeline.FiveStages;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import java.util.List;

/** Measures the cost of simple stages that run on a single thread. */
final class FusedStages {

    private FusedStages() {}

    static Section section(Size size) {
        int elements = size.of(1_000_000);
        return new Section(
                "Sequential stages",
                "Five stages map a number to a number, all in one thread. The plain loop has neither stages nor boxed numbers.",
                List.of(new Row(
                        "fused",
                        "five stages, %,d elements".formatted(elements),
                        "ns per element",
                        Turns.WITH_GARBAGE,
                        () -> {
                            var measurement = new SumMeasurement(elements, FiveStages.expected(elements));
                            return pipelines().stream().map(measurement::nanosPerElement).toList();
                        })));
    }

    static List<NumberPipeline> pipelines() {
        return List.of(FiveStages.braid(), FiveStages.stream(), FiveStages.reactor(), FiveStages.kotlin(), FiveStages.loop());
    }
}
