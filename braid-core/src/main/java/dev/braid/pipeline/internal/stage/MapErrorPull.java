package dev.braid.pipeline.internal.stage;

import dev.braid.internal.run.PipelineDrain;
import dev.braid.internal.stream.CallerRun;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.Objects;
import java.util.function.Function;

/** Maps the exceptions of failed elements, as well as an exception that terminates the stream. */
public final class MapErrorPull extends FusedPull {

    private final Function<Throwable, Throwable> function;
    private final PipelineDrain drain;

    private MapErrorPull(OpeningContext opening, Stage input, Function<Throwable, Throwable> function) {
        super(opening.open(input));
        this.drain = opening.run().drain();
        this.function = function;
    }

    public static Stage of(Stage input, Function<? super Throwable, ? extends Throwable> function) {
        @SuppressWarnings("unchecked")
        var untyped = (Function<Throwable, Throwable>) function;
        return StageDescription.of("mapError", input, (opening, _) -> new MapErrorPull(opening, input, untyped));
    }

    @Override
    public Object next() throws Exception {
        Object next;
        try {
            next = upstream.next();
        } catch (Throwable t) {
            if (CallerRun.isCancelledAfter(t) || drain.isReportedBy(t)) {
                throw t;
            }
            Throwable translation = mapFailure(t);
            drain.onTranslated(t, translation);
            throw StageFailures.sneakyThrow(translation);
        }
        if (next == Signal.END) {
            return next;
        }
        try {
            return next instanceof Signal failed ? Signal.failed(mapFailure(failed.failure()), failed.element()) : emit(next);
        } catch (Throwable t) {
            Ownership.release(next);
            throw t;
        }
    }

    private Throwable mapFailure(Throwable failure) {
        return Objects.requireNonNull(function.apply(failure), "mapError: the function returned null for a failure");
    }
}
