package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.pipeline.JoxSquares;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import dev.braid.benchmarks.pipeline.Squares;
import java.util.List;

/** Measures the first pipeline of the Go blog: gen → 2 × square → merge. */
final class SquaresInParallel {

    /** The capacity of each channel. */
    private static final int CAPACITY = 100;

    /** The window of the unlimited parallel stage; the others have the usual one, twice the limit. */
    private static final int WINDOW = 1_024;

    private SquaresInParallel() {}

    static Section section(Size size) {
        int elements = size.of(1_000_000);
        return new Section(
                "squares",
                "gen → 2 × square → merge",
                "The first pipeline of the Go blog's \"Pipelines and cancellation\": two tasks at a time square numbers, and the squares"
                        + " are merged and added up. Go and Jox run that program, with a buffer of %d for each channel.".formatted(CAPACITY)
                        + " Braid's parallel stage has its usual window, or one of 1,024 without a limit."
                        + " The parallel stream is there for reference: it splits the range and hands no elements over.",
                List.of(new Row(
                        "squares",
                        "gen → 2 × square → merge, %,d elements".formatted(elements),
                        "ns per element",
                        Turns.WITH_GARBAGE,
                        () -> candidates(elements),
                        List.of())));
    }

    /** Returns all pipelines except the Go program's. */
    static List<NumberPipeline> pipelines() {
        FanOut two = FanOut.limit(2);
        FanOut unlimited = FanOut.unlimited().withWindow(WINDOW);
        return List.of(
                Squares.braid(numbers -> numbers.parallelUnordered(two, Squares::square)),
                Squares.braid("ordered", numbers -> numbers.parallel(two, Squares::square)),
                Squares.braid("ordered, unlimited", numbers -> numbers.parallel(unlimited, Squares::square)),
                Squares.braid("balance", numbers -> numbers.balance(2, branch -> branch.map(Squares::square))),
                JoxSquares.pipeline(CAPACITY),
                Squares.reactor(),
                Squares.rxJava(),
                Squares.kotlin(),
                Squares.parallelStream());
    }

    private static List<Candidate> candidates(int elements) {
        var measurement = new SumMeasurement(elements, Squares.expected(elements));
        return GoProcess.combine(
                pipelines().stream().map(measurement::nanosPerElement),
                GoProcess.candidate("squares", elements, CAPACITY, 1, nanos -> nanos / elements));
    }
}
