package dev.braid.benchmarks.pipeline;

import dev.braid.benchmarks.peer.Braid;
import dev.braid.pipeline.Pipeline;
import java.util.Objects;
import java.util.stream.LongStream;
import reactor.core.publisher.Flux;

/** Pipelines with five stages, each of which maps a number to a number. */
public final class FiveStages {

    /** The name shown in result tables for the JDK stream. */
    public static final String STREAM = "stream";

    /** The name shown in result tables for the plain loop. */
    public static final String LOOP = "plain loop";

    private FiveStages() {}

    /** Returns the sum of the results. */
    public static long expected(int elements) {
        long sum = 0;
        for (long number = 0; number < elements; number++) {
            sum += halve(subtractEleven(mix(triple(addOne(number)))));
        }
        return sum;
    }

    static long addOne(long number) {
        return number + 1;
    }

    static long triple(long number) {
        return number * 3;
    }

    static long mix(long number) {
        return number ^ (number >>> 7);
    }

    static long subtractEleven(long number) {
        return number - 11;
    }

    static long halve(long number) {
        return number / 2;
    }

    /** Uses Braid. */
    public static NumberPipeline braid() {
        return new NumberPipeline(Braid.NAME, elements -> {
            var sum = new Sum();
            Pipeline.range(0, elements)
                    .map(FiveStages::addOne)
                    .map(FiveStages::triple)
                    .map(FiveStages::mix)
                    .map(FiveStages::subtractEleven)
                    .map(FiveStages::halve)
                    .forEach(sum::add);
            return sum.total();
        });
    }

    /** Uses a JDK stream. The numbers are boxed, as they are in the other pipelines. */
    public static NumberPipeline stream() {
        return new NumberPipeline(STREAM, elements -> {
            var sum = new Sum();
            LongStream.range(0, elements)
                    .boxed()
                    .map(FiveStages::addOne)
                    .map(FiveStages::triple)
                    .map(FiveStages::mix)
                    .map(FiveStages::subtractEleven)
                    .map(FiveStages::halve)
                    .forEach(sum::add);
            return sum.total();
        });
    }

    /** Uses Reactor, on the subscriber's thread. */
    public static NumberPipeline reactor() {
        return new NumberPipeline("Reactor Flux", elements -> Objects.requireNonNull(Flux.range(0, elements)
                        .map(FiveStages::addOne)
                        .map(FiveStages::triple)
                        .map(FiveStages::mix)
                        .map(FiveStages::subtractEleven)
                        .map(FiveStages::halve)
                        .collect(Sum::new, Sum::add)
                        .block())
                .total());
    }

    /** Uses Kotlin's flow. */
    public static NumberPipeline kotlin() {
        return new NumberPipeline("Kotlin Flow", Flows::fiveStages);
    }

    /** Uses a plain loop, with no pipeline and no boxing. */
    public static NumberPipeline loop() {
        return new NumberPipeline(LOOP, FiveStages::expected);
    }
}
