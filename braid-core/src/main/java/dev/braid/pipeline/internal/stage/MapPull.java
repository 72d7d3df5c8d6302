package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.UserFunctions;

/** Applies a function to each element. */
public final class MapPull extends FusedPull {

    private final TaskFunction<Object, Object, Exception> function;
    private final ElementFailures failures;

    private MapPull(Pull upstream, FailureHandling handling, TaskFunction<Object, Object, Exception> function) {
        super(upstream);
        this.function = function;
        this.failures = new ElementFailures("map", upstream, handling);
    }

    public static Stage of(Stage input, TaskFunction<?, ?, ?> function) {
        var untyped = UserFunctions.untyped(function);
        return new FusedStage("map", input, (upstream, handling) -> new MapPull(upstream, handling, untyped));
    }

    @Override
    public Object next() throws Exception {
        return map(upstream.next());
    }

    @Override
    public boolean isExhausted() {
        return upstream.isExhausted();
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        upstream.pushTo(next -> to.push(map(next)));
    }

    private Object map(Object next) throws Exception {
        if (next instanceof Signal) {
            return next;
        }
        try {
            return emit(Ownership.passOn(next, UserFunctions.requireElement(function.apply(Ownership.lend(next)), "map")));
        } catch (Throwable t) {
            return failures.toSignal(t, next);
        }
    }
}
