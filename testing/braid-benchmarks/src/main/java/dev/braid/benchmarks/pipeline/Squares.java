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

    /** The name of Reactor's pipeline in tables. */
    public static final String REACTOR = "Reactor parallel";

    /** The name of Kotlin's pipeline in tables. */
    public static final String KOTLIN = "Kotlin flatMapMerge";

    private Squares() {}

    /** Returns the sum of the squares of the numbers from 0 to before {@code elements}. */
    public static long expected(int elements) {
        long n = elements;
        return (n - 1) * n * (2 * n - 1) / 6;
    }

    /** The function of the parallel stage. */
    public static long square(long number) {
        return number * number;
    }

    /** Uses Braid in its most common form. */
    public static NumberPipeline braid(UnaryOperator<Pipeline<Long>> squaring) {
        return new NumberPipeline(Braid.NAME, flow(squaring));
    }

    /** Uses Braid in another form, which the name in tables mentions. */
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

    /** Uses two rails of Reactor. */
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

    /** Uses two rails of RxJava. */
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

    /** Uses a Kotlin flow for each element, and collects two at once. */
    public static NumberPipeline kotlin() {
        return new NumberPipeline(KOTLIN, Flows::squares);
    }

    /** Uses a parallel stream of boxed numbers. It splits the range, and does not process elements as they arrive. */
    public static NumberPipeline parallelStream() {
        return new NumberPipeline("parallel stream", elements -> LongStream.range(0, elements)
                .boxed()
                .parallel()
                .map(Squares::square)
                .mapToLong(Long::longValue)
                .sum());
    }
}
