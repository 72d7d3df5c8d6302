package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.pipeline.JoxSquares;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import dev.braid.benchmarks.pipeline.QueueByHand;
import dev.braid.benchmarks.pipeline.Squares;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Measures how fast results of trivial tasks reach a reader or a collector. */
final class HandOver {

    private static final int WINDOW = 1_024;

    /** The capacity of Jox's and Go's channels. */
    private static final int CAPACITY = 100;

    private static final String USUAL = Braid.NAME + ", default window";
    private static final String TIMED = Braid.NAME + ", with a timeout";
    private static final String USUAL_TIMED = USUAL + " and a timeout";

    private HandOver() {}

    static Section section(Size size) {
        List<Long> numbers = LongStream.range(0, size.of(300_000)).boxed().toList();
        return new Section(
                "Result handoff",
                ("Tasks square numbers, and the caller or a collector sums the squares. The handwritten version has two threads and an"
                        + " `ArrayBlockingQueue` of %,d elements. Braid's window is the same size, except for `collect` and the variants"
                        + " marked as default. Only Braid's `collect` and `parallel` preserve order.")
                        .formatted(WINDOW),
                Stream.of(2, 64)
                        .flatMap(limit -> Stream.of(
                                row("collect", numbers, limit, collected(numbers, limit), List.of()),
                                row("parallel", numbers, limit, read(numbers, limit, HandOver::parallel), baselines(limit)),
                                row(
                                        "stream",
                                        numbers,
                                        limit,
                                        read(numbers, limit, (policy, name) -> stream(policy, name, numbers)),
                                        baselines(limit))))
                        .toList());
    }

    /**
     * Compares the variants with the handwritten queue. At a concurrency limit of 2, the default window is omitted, because it holds only
     * four results and the reader blocks as often as it would on a four-element queue.
     */
    private static List<Baseline> baselines(int limit) {
        return List.of(new Baseline(QueueByHand.NAME, limit == 2 ? List.of(TIMED) : List.of(TIMED, USUAL, USUAL_TIMED)));
    }

    private static Row row(String form, List<Long> numbers, int limit, Stream<NumberPipeline> braid, List<Baseline> baselines) {
        var measurement = new SumMeasurement(numbers.size(), Squares.expected(numbers.size()));
        return new Row(
                "hand-over-" + form + "-" + limit,
                "%s, %,d trivial tasks, limit %d".formatted(form, numbers.size(), limit),
                "ns per element",
                Turns.WITH_GARBAGE,
                () -> GoProcess.combine(
                        Stream.concat(braid, Stream.of(QueueByHand.pipeline(numbers), JoxSquares.pipeline(CAPACITY), Squares.reactor()))
                                .map(measurement::nanosPerElement),
                        GoProcess.candidate("squares", numbers.size(), CAPACITY, 1, nanos -> nanos / numbers.size())),
                baselines);
    }

    private static Stream<NumberPipeline> collected(List<Long> numbers, int limit) {
        FanOut policy = FanOut.limit(limit);
        return Stream.of(new NumberPipeline(
                Braid.NAME, _ -> policy.collect(numbers, Squares::square, Collectors.summingLong(square -> square))));
    }

    private static Stream<NumberPipeline> read(List<Long> numbers, int limit, BiFunction<FanOut, String, NumberPipeline> pipeline) {
        FanOut usual = FanOut.limit(limit);
        FanOut wide = usual.withWindow(WINDOW);
        Duration timeout = Duration.ofMinutes(10);
        return Stream.of(
                pipeline.apply(wide, Braid.NAME),
                pipeline.apply(wide.withTimeout(timeout), TIMED),
                pipeline.apply(usual, USUAL),
                pipeline.apply(usual.withTimeout(timeout), USUAL_TIMED),
                QueueByHand.pipeline(numbers, 2 * limit));
    }

    private static NumberPipeline parallel(FanOut policy, String name) {
        return new NumberPipeline(name, elements -> Squares.sum(Pipeline.range(0, elements).parallel(policy, Squares::square)));
    }

    private static NumberPipeline stream(FanOut policy, String name, List<Long> numbers) {
        return new NumberPipeline(name, _ -> {
            try (Stream<Long> squares = policy.stream(numbers, Squares::square)) {
                return squares.mapToLong(square -> square).sum();
            }
        });
    }
}
