package dev.braid.pipeline.internal.sink;

import dev.braid.internal.context.Failures;
import dev.braid.internal.stream.ReaderKind;
import dev.braid.internal.stream.ResultSource;
import dev.braid.internal.stream.ResultSpliterator;
import dev.braid.internal.stream.StreamRun;
import dev.braid.pipeline.internal.graph.PipelineDescription;
import dev.braid.pipeline.internal.graph.Stage;
import java.lang.ref.Reference;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Gatherer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a pipeline as a gatherer: the stream's thread passes elements in and pushes results downstream.
 *
 * <p>A stream that fails in another operation does not notify its gatherers, so an abandoned run is detected when this object becomes
 * unreachable. The run must therefore hold no reference to this object.
 */
public final class GathererRun<T, R> {

    private static final ReaderKind FORM =
            new ReaderKind("gatherer", "the stream failed elsewhere, or its iterator was abandoned");

    private final GathererExchange exchange;
    private final StreamRun run;
    private final Runnable leakGuard;
    private boolean closed;

    private GathererRun(Function<Stage, PipelineDescription> stages) {
        exchange = new GathererExchange();
        Outlet outlet = new Outlet(stages.apply(exchange.source()), exchange.streamGate());
        exchange.connect(outlet);
        outlet.drain().onElementTaken();
        run = outlet.newRun(FORM, exchange);
        leakGuard = ResultSpliterator.guard(this, run)::clean;
    }

    /** Returns a gatherer that runs a new pipeline for each stream. {@code stages} builds that pipeline from the stream's elements. */
    public static <T, R> Gatherer<T, ?, R> of(Function<Stage, PipelineDescription> stages) {
        return new PipelineGatherer<T, GathererRun<T, R>, R>(() -> new GathererRun<>(stages), GathererRun::integrate, GathererRun::finish);
    }

    private boolean integrate(T element, Gatherer.Downstream<? super R> downstream) {
        exchange.offer(Objects.requireNonNull(element, "Pipeline.gatherer: the stream contains null; null elements are not allowed"));
        return pushResults(downstream);
    }

    private void finish(Gatherer.Downstream<? super R> downstream) {
        if (downstream.isRejecting()) {
            close();
        } else if (!closed) {
            exchange.endInput();
            pushResults(downstream);
        }
    }

    /** Pushes the available results downstream. Returns whether more elements are wanted. */
    private boolean pushResults(Gatherer.Downstream<? super R> downstream) {
        run.reader().onReadStarted();
        try {
            while (!closed) {
                Object next = run.take();
                if (next == GathererExchange.NO_RESULT_YET) {
                    return true;
                }
                if (next == ResultSource.END) {
                    close();
                } else if (!downstream.push(GathererRun.<R>element(next))) {
                    close();
                }
            }
            return false;
        } catch (Throwable thrown) {
            closeAfter(thrown);
            throw thrown;
        } finally {
            run.reader().onReadFinished();
            Reference.reachabilityFence(this); // keeps the leak guard from firing while this thread waits
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"}) // the pipeline's elements are of this type, and never null
    private static <R> R element(@Nullable Object next) {
        return (R) next;
    }

    private void close() {
        closed = true;
        try {
            run.close();
        } finally {
            leakGuard.run();
        }
    }

    private void closeAfter(Throwable thrown) {
        try {
            close();
        } catch (Throwable other) {
            Failures.suppress(thrown, List.of(other));
        }
    }
}
