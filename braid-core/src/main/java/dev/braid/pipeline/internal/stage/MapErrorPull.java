package dev.braid.pipeline.internal.stage;

import dev.braid.internal.stream.CallerRun;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.Objects;
import java.util.function.Function;

/** Maps the exceptions of failed elements, as well as an exception that terminates the stream. */
public final class MapErrorPull extends FusedPull {

    private final Function<Throwable, Throwable> function;

    private MapErrorPull(Pull upstream, Function<Throwable, Throwable> function) {
        super(upstream);
        this.function = function;
    }

    public static Stage of(Stage input, Function<? super Throwable, ? extends Throwable> function) {
        @SuppressWarnings("unchecked")
        var untyped = (Function<Throwable, Throwable>) function;
        return new FusedStage("mapError", input, (upstream, _) -> new MapErrorPull(upstream, untyped));
    }

    @Override
    public Object next() throws Exception {
        Object next;
        try {
            next = upstream.next();
        } catch (Throwable t) {
            throw CallerRun.isCancelledAfter(t) ? StageFailures.sneakyThrow(t) : StageFailures.sneakyThrow(mapFailure(t));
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
