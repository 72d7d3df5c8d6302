package dev.braid.benchmarks.pipeline;

import dev.braid.benchmarks.peer.Braid;
import dev.braid.pipeline.Pipeline;
import io.reactivex.rxjava3.core.Flowable;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Pipelines that square numbers two at a time and add up the squares: gen → 2 × square → merge. */
public final class Squares {

    /** The name shown in result tables for the Reactor pipeline. */
    public static final String REACTOR = "Reactor parallel";

    /** The name shown in result tables for the Kotlin pipeline. */
    public static final String KOTLIN = "Kotlin flatMapMerge";

    private Squares() {}

    /** Returns the sum of the squares of the numbers from 0 (inclusive) to {@code elements} (exclusive). */
    public static long expected(int elements) {
        long n = elements;
        return (n - 1) * n * (2 * n - 1) / 6;
    }

    /** The function of the parallel stage. */
    public static long square(long number) {
        return number * number;
    }

    /** Returns the main Braid candidate, which represents typical usage. */
    public static NumberPipeline braid(UnaryOperator<Pipeline<Long>> squaring) {
        return new NumberPipeline(Braid.NAME, flow(squaring));
    }

    /** Returns a variant of the Braid candidate, with {@code form} appended to its name. */
    public static NumberPipeline braid(String form, UnaryOperator<Pipeline<Long>> squaring) {
        return new NumberPipeline(Braid.NAME + ", " + form, flow(squaring));
    }

    private static NumberPipeline.Flow flow(UnaryOperator<Pipeline<Long>> squaring) {
        return elements -> sum(squaring.apply(Pipeline.range(0, elements)));
    }

    /** Returns the sum of a pipeline's results. */
    public static long sum(Pipeline<Long> squares) throws InterruptedException {
        var sum = new Sum();
        squares.forEach(sum::add);
        return sum.total();
    }

    /** Uses Reactor's {@code parallel} with two rails. */
    public static NumberPipeline reactor() {
        return new NumberPipeline(REACTOR, elements -> Objects.requireNonNull(Flux.range(0, elements)
                        .parallel(2)
                        .runOn(Schedulers.parallel())
                        .map(Squares::square)
                        .sequential()
                        .collect(Sum::new, Sum::add)
                        .block())
                .total());
    }

    /** Uses RxJava's {@code parallel} with two rails. */
    public static NumberPipeline rxJava() {
        return new NumberPipeline("RxJava parallel", elements -> Flowable.range(0, elements)
                .parallel(2)
                .runOn(io.reactivex.rxjava3.schedulers.Schedulers.computation())
                .map(Squares::square)
                .sequential()
                .collect(Sum::new, Sum::add)
                .blockingGet()
                .total());
    }

    /** Uses Kotlin's {@code flatMapMerge}, with one flow per element and a concurrency of 2. */
    public static NumberPipeline kotlin() {
        return new NumberPipeline(KOTLIN, Flows::squares);
    }

    /**
     * Uses a parallel stream of boxed numbers. Unlike the other pipelines, it splits the range instead of processing elements as they
     * arrive.
     */
    public static NumberPipeline parallelStream() {
        return new NumberPipeline("parallel stream", elements -> LongStream.range(0, elements)
                .boxed()
                .parallel()
                .map(Squares::square)
                .mapToLong(Long::longValue)
                .sum());
    }
}
