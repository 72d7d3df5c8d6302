package dev.braid.pipeline.internal.stage;

import dev.braid.Combiner.Of2;
import dev.braid.internal.context.Failures;
import dev.braid.internal.run.UndeliveredResults;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.List;

/** Combines the elements of two inputs in pairs, until one input is exhausted. A pair with a failed element becomes a failed element. */
public final class ZipPull extends Pull {

    private final Pull left;
    private final Pull right;
    private final ElementFailures failures;
    private final UndeliveredResults results;

    /** Whether the right input has ended. */
    private boolean rightEnded;
    private final Of2<Object, Object, Object, Exception> function;

    private ZipPull(OpeningContext opening, Stage first, Stage second, Of2<Object, Object, Object, Exception> function) {
        this.left = opening.open(first);
        this.right = opening.open(second);
        this.failures = new ElementFailures("zip", left, opening.areFailuresHandled());
        this.results = opening.run().results();
        this.function = function;
    }

    @SuppressWarnings("unchecked")
    public static Stage of(Stage left, Stage right, Of2<?, ?, ?, ?> function) {
        var untyped = (Of2<Object, Object, Object, Exception>) function;
        return StageDescription.of("zip", List.of(left, right), (opening, _) -> new ZipPull(opening, left, right, untyped));
    }

    @Override
    public Object next() throws Exception {
        Object first = rightEnded ? Signal.END : left.next();
        if (first == Signal.END) {
            return first;
        }
        Object second = right.next();
        rightEnded = second == Signal.END;
        if (first instanceof Signal failed) { // even if the right input has ended: no failure may be lost
            if (Signal.isFailed(second)) {
                Failures.suppress(failed.failure(), List.of(((Signal) second).failure()));
            }
            results.discard(second);
            return first;
        }
        if (second instanceof Signal) {
            results.discard(first);
            return second;
        }
        results.deliver(first);
        results.deliver(second);
        try {
            return emit(UserFunctions.requireElement(function.apply(first, second), "zip"));
        } catch (Throwable t) {
            return failures.toSignal(t, first);
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        left.close(closing);
        right.close(closing);
    }
}
