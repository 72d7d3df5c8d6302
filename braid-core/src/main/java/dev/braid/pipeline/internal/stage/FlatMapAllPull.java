package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;

/** Replaces each element with the contents of the collection that a function returns for it. */
public final class FlatMapAllPull extends FusedPull {

    private final TaskFunction<Object, Object, Exception> function;
    private final ElementFailures failures;
    private final ExpansionTracker expanded = new ExpansionTracker();
    private Iterator<?> inner = Collections.emptyIterator();

    /** The element from which {@link #inner} was built, or the end signal if there is none. */
    private Object outer = Signal.END;

    private FlatMapAllPull(Pull upstream, FailureHandling handling, TaskFunction<Object, Object, Exception> function) {
        super(upstream);
        this.function = function;
        this.failures = new ElementFailures("flatMapAll", upstream, handling);
    }

    public static Stage of(Stage input, TaskFunction<?, ? extends Collection<?>, ?> function) {
        var untyped = UserFunctions.untyped(function);
        return new FusedStage("flatMapAll", input, (upstream, handling) -> new FlatMapAllPull(upstream, handling, untyped));
    }

    @Override
    public Object next() throws Exception {
        while (true) {
            try {
                if (inner.hasNext()) {
                    return emit(expanded.toElement(UserFunctions.requireResult(
                            inner.next(), "flatMapAll: the collection contains null; null elements are not allowed")));
                }
            } catch (Throwable t) {
                inner = Collections.emptyIterator();
                expanded.fail();
                return failures.toSignal(t, outer);
            }
            expanded.end();
            outer = Signal.END; // lets the element be garbage collected while the next one is produced
            Object next = upstream.next();
            if (next instanceof Signal) {
                return next;
            }
            outer = next;
            try {
                inner = ((Collection<?>) UserFunctions.requireResult(
                                function.apply(expanded.begin(next)),
                                "flatMapAll: the function returned null; return an empty collection for no elements"))
                        .iterator();
            } catch (Throwable t) {
                expanded.fail();
                return failures.toSignal(t, next);
            }
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        closing.release(outer);
        super.close(closing);
    }
}
