package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;

/**
 * Replaces each element with the contents of the collection that a function returns for it. As in {@link FlatMapPull}, a collection that
 * fails after its first element ends the run.
 */
public final class FlatMapAllPull extends FusedPull {

    private final TaskFunction<Object, Object, Exception> function;
    private final OpeningContext opening;
    private final ElementFailures failures;
    private final ExpansionTracker expanded = new ExpansionTracker();
    private Iterator<?> inner = Collections.emptyIterator();

    /** The element from which {@link #inner} was built, or the end signal if there is none. */
    private Object outer = Signal.END;

    /** How many elements this stage had emitted when {@link #inner} was created. */
    private long emittedBefore;

    private FlatMapAllPull(Pull upstream, OpeningContext opening, TaskFunction<Object, Object, Exception> function) {
        super(upstream);
        this.function = function;
        this.opening = opening;
        this.failures = new ElementFailures("flatMapAll", upstream, opening.failureHandling());
    }

    public static Stage of(Stage input, TaskFunction<?, ? extends Collection<?>, ?> function) {
        var untyped = UserFunctions.untyped(function);
        return StageDescription.of("flatMapAll", input, (opening, _) -> new FlatMapAllPull(opening.open(input), opening, untyped));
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
                if (emitted() > emittedBefore) {
                    opening.abortRun();
                    throw failures.rethrow(t, outer);
                }
                return failures.toSignal(t, outer);
            }
            expanded.end();
            outer = Signal.END; // lets the element be garbage collected while the next one is produced
            Object next = upstream.next();
            if (next instanceof Signal) {
                return next;
            }
            outer = next;
            emittedBefore = emitted();
            opening.segment().onStateMayChange();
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
