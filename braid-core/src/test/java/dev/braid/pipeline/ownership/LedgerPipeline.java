package dev.braid.pipeline.ownership;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;

/**
 * A pipeline under construction.
 *
 * @param table the number of the ledger table whose rows the pipeline emits
 */
record LedgerPipeline(Ledger ledger, Pipeline<Object> pipeline, int table) {

    /** The only exception that the functions in these pipelines throw. */
    static final class Injected extends RuntimeException {

        private static final long serialVersionUID = 1;

        Injected(String what) {
            super(what, null, true, false);
        }
    }

    LedgerPipeline with(Pipeline<?> other) {
        return new LedgerPipeline(ledger, widen(other), table);
    }

    LedgerPipeline then(Function<Pipeline<Object>, Pipeline<?>> stages) {
        return with(stages.apply(pipeline));
    }

    /** Adds a parallel stage that calls {@code before} with each element, and then inserts a row into the table {@code into}. */
    LedgerPipeline inserting(int into, TaskFunction<Object, ?, Exception> before) {
        Ledger.Producer producer = ledger.new Producer(into);
        return new LedgerPipeline(
                ledger,
                pipeline.parallel(producer.policy(), element -> {
                    before.apply(element);
                    work();
                    return producer.insert();
                }),
                into);
    }

    /** Like {@link #inserting}, but a cancelled attempt returns with its interrupt pending, and {@code policy} decides what follows. */
    LedgerPipeline insertingLate(UnaryOperator<FanOut> policy, TaskFunction<Object, ?, Exception> before) {
        Ledger.Producer producer = ledger.new Producer(table);
        return with(pipeline.parallel(policy.apply(producer.policy()), element -> {
            before.apply(element);
            try {
                work();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return producer.insert();
        }));
    }

    /** Returns a separate five-element pipeline whose parallel stage inserts rows into the same table as this pipeline. */
    Pipeline<Object> sibling() {
        return with(Pipeline.range(0, 5)).inserting(table, element -> element).pipeline;
    }

    /** Applies a stage that skips elements on purpose, and records in the ledger which elements do not come out of it. */
    Pipeline<Object> skipping(Pipeline<Object> in, Function<Pipeline<Object>, Pipeline<?>> stage) {
        Object key = new Object();
        Pipeline<?> kept = stage.apply(in.peek(each -> ledger.addSkips(key, table, each, 1)));
        return widen(kept).peek(each -> ledger.addSkips(key, table, each, -1));
    }

    Pipeline<Object> dropAll(Pipeline<Object> in) {
        return skipping(in, all -> all.drop(Long.MAX_VALUE));
    }

    Object receive(Object element) {
        return ledger.receive(table, element);
    }

    Collector<Object, ?, Object> receiving() {
        return Collector.<Object, Object>of(() -> Ledger.USED, (_, each) -> receive(each), (first, _) -> first);
    }

    /** Returns true for about one call in three, so that a function can occasionally fail or take a different path. */
    boolean sometimes() {
        return ledger.nextCall() % 3 == 0;
    }

    /** Simulates work by sleeping for up to 4 ms. */
    void work() throws InterruptedException {
        Context.sleep(Duration.ofMillis(ledger.nextCall() * 7L % 5));
    }

    /** Like {@link #work}, but for a function that must return its input even after cancellation. */
    void workUninterruptibly() throws InterruptedException {
        Context.shielded().run(this::work);
    }

    @SuppressWarnings("unchecked") // safe because a pipeline only produces elements and never accepts them
    static Pipeline<Object> widen(Pipeline<?> pipeline) {
        return (Pipeline<Object>) pipeline;
    }
}
