package dev.braid.pipeline.internal.sink;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherer;

/**
 * A sequential gatherer that detects when the stream stops early, even if another gatherer follows it.
 *
 * <p>A stream fuses adjacent gatherers with {@link #andThen}. If the second one is greedy, as {@code windowFixed} and {@code scan} are, the
 * JDK tells the first gatherer that every push was accepted. A pipeline would then process all the input that it has read ahead.
 */
record PipelineGatherer<T, A, R>(Supplier<A> initializer, Integrator<A, T, R> integrator, BiConsumer<A, Downstream<? super R>> finisher)
        implements Gatherer<T, A, R> {

    @Override
    public <V> Gatherer<T, ?, V> andThen(Gatherer<? super R, ?, ? extends V> next) {
        return Gatherer.super.andThen(stoppingWithDownstream(next));
    }

    private static <T, A, R> Gatherer<T, A, R> stoppingWithDownstream(Gatherer<T, A, R> gatherer) {
        Integrator<A, T, R> integrator = gatherer.integrator();
        boolean isGreedy = integrator instanceof Integrator.Greedy; // a greedy integrator's return value is ignored
        return Gatherer.ofSequential(
                gatherer.initializer(),
                (state, element, downstream) -> (integrator.integrate(state, element, downstream) || isGreedy) && !downstream.isRejecting(),
                gatherer.finisher());
    }
}
