package dev.braid.pipeline.internal.stage;

import dev.braid.Combiner.Of2;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.UserFunctions;

/** Returns a new state for each element. If the function throws, the state is unchanged. */
public final class ScanPull extends FusedPull {

    private final Of2<Object, Object, Object, Exception> function;
    private final ElementFailures failures;

    /**
     * The current state. If the function returned a tracked element, the stage keeps its own reference to that element, because the
     * function may return it again.
     */
    private Object state;

    private ScanPull(Pull upstream, FailureHandling handling, Object first, Of2<Object, Object, Object, Exception> function) {
        super(upstream);
        this.state = first;
        this.function = function;
        this.failures = new ElementFailures("scan", upstream, handling);
    }

    @SuppressWarnings("unchecked") // the compiler has checked the types where the function was passed to the public API
    public static Stage of(Stage input, Object first, Of2<?, ?, ?, ?> function) {
        var untyped = (Of2<Object, Object, Object, Exception>) function;
        return new FusedStage("scan", input, (upstream, handling) -> new ScanPull(upstream, handling, first, untyped));
    }

    @Override
    public Object next() throws Exception {
        return scan(upstream.next());
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        upstream.pushTo(next -> to.push(scan(next)));
    }

    private Object scan(Object next) throws Exception {
        if (next instanceof Signal) {
            return next;
        }
        Object result;
        try {
            result = UserFunctions.requireElement(function.apply(Ownership.lend(state), Ownership.lend(next)), "scan");
        } catch (Throwable t) {
            Ownership.takeBack(state);
            return failures.toSignal(t, next);
        }
        Object passed = Ownership.passOn(next, result);
        if (passed == next) {
            Ownership.release(Ownership.takeBack(state)); // the old state was emitted earlier and has now been replaced
            state = passed;
        } else {
            state = Ownership.passOn(state, result);
        }
        return emit(Ownership.share(state));
    }

    @Override
    public void close(PipelineCloser closing) {
        closing.release(state);
        super.close(closing);
    }
}
