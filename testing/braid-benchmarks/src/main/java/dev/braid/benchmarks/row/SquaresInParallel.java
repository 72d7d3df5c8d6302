package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.pipeline.JoxSquares;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import dev.braid.benchmarks.pipeline.Squares;
import java.util.List;

/** Measures the first example in the Go blog's article on pipelines: gen → 2 × square → merge. */
final class SquaresInParallel {

    /** The capacity of each channel. */
    private static final int CAPACITY = 100;

    /** The window of the unlimited parallel stage; the default is twice the limit. */
    private static final int WINDOW = 1_024;

    private static final String BUFFERED = "window " + CAPACITY;
    private static final String EQUAL_BUFFERS = "window " + 4 * CAPACITY;

    private SquaresInParallel() {}

    static Section section(Size size) {
        int elements = size.of(1_000_000);
        return new Section(
                "gen → 2 × square → merge",
                ("The first pipeline in the Go blog's \"Pipelines and cancellation\": two concurrent tasks square numbers, and the"
                        + " squares are merged and summed. Go and Jox use four channels with a buffer of %d each. Braid uses its default"
                        + " window of 4, a window as large as one channel or as all four, or 1,024 when it is unlimited. The parallel"
                        + " stream does less work: it splits the range and passes no elements between threads.").formatted(CAPACITY),
                List.of(new Row(
                        "squares",
                        "gen → 2 × square → merge, %,d elements".formatted(elements),
                        "ns per element",
                        Turns.WITH_GARBAGE,
                        () -> candidates(elements),
                        List.of(new Baseline(GoProcess.NAME, List.of(Braid.NAME + ", " + EQUAL_BUFFERS))))));
    }

    /** Returns all pipelines except the Go program's. */
    static List<NumberPipeline> pipelines() {
        FanOut two = FanOut.limit(2);
        FanOut unlimited = FanOut.unlimited().withWindow(WINDOW);
        return List.of(
                Squares.braid(numbers -> numbers.parallelUnordered(two, Squares::square)),
                Squares.braid(BUFFERED, numbers -> numbers.parallelUnordered(two.withWindow(CAPACITY), Squares::square)),
                Squares.braid(EQUAL_BUFFERS, numbers -> numbers.parallelUnordered(two.withWindow(4 * CAPACITY), Squares::square)),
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
