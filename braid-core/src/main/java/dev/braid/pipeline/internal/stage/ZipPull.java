package dev.braid.pipeline.internal.stage;

import dev.braid.Combiner.Of2;
import dev.braid.internal.context.Failures;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.graph.TrackedElement;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.List;

/** Combines the elements of two inputs in pairs, until one input is exhausted. A pair with a failed element becomes a failed element. */
public final class ZipPull extends Pull {

    private final Pull left;
    private final Pull right;
    private final ElementFailures failures;
    private final OpeningContext ofInputs;

    /** Whether the right input has ended. */
    private boolean rightEnded;
    private final Of2<Object, Object, Object, Exception> function;

    private ZipPull(OpeningContext opening, Stage first, Stage second, Of2<Object, Object, Object, Exception> function) {
        this.ofInputs = opening.stoppingEarly().withOrigin(opening.origin().newInput());
        this.left = ofInputs.open(first);
        this.right = ofInputs.open(second);
        this.failures = new ElementFailures("zip", left, opening.failureHandling());
        this.function = function;
    }

    @SuppressWarnings("unchecked")
    public static Stage of(Stage left, Stage right, Of2<?, ?, ?, ?> function) {
        var untyped = (Of2<Object, Object, Object, Exception>) function;
        return StageDescription.of("zip", List.of(left, right), (opening, _) -> new ZipPull(opening, left, right, untyped));
    }

    @Override
    public Object next() throws Exception {
        Object first;
        try {
            first = rightEnded ? Signal.END : left.next();
        } catch (Throwable t) {
            throw StageFailures.sneakyThrow(DrainedInputs.finishAfter(t, ofInputs, List.of(right)));
        }
        if (first == Signal.END) {
            return first;
        }
        Object second;
        try {
            second = right.next();
        } catch (Throwable t) {
            Ownership.release(first);
            throw StageFailures.sneakyThrow(DrainedInputs.finishAfter(t, ofInputs, List.of(left)));
        }
        rightEnded = second == Signal.END;
        if (first instanceof Signal failed) { // checked even if the right input has ended, so that no failure is lost
            if (Signal.isFailed(second)) {
                Failures.suppress(failed.failure(), List.of(((Signal) second).failure()));
            }
            Ownership.release(second);
            return first;
        }
        if (second instanceof Signal) {
            Ownership.release(first);
            return second;
        }
        Object result;
        try {
            result = UserFunctions.requireElement(function.apply(Ownership.lend(first), Ownership.lend(second)), "zip");
        } catch (Throwable t) {
            Ownership.release(second);
            return failures.toSignal(t, first);
        }
        return emit(toElement(first, second, result));
    }

    /** Converts the function's result to a pipeline element. Any input that the function did not return counts as received by user code. */
    private static Object toElement(Object first, Object second, Object result) {
        if (first instanceof TrackedElement one && second instanceof TrackedElement other && one.results().equals(other.results())
                && (one.isPassedOnAs(result) || other.isPassedOnAs(result))) { // two branches carry the same result
            Object passed = one.isPassedOnAs(result) ? first : second;
            Ownership.release(Ownership.takeBack(passed == first ? second : first));
            return Ownership.takeBack(passed);
        }
        return Ownership.passOn(first, Ownership.passOn(second, result));
    }

    @Override
    public void close(PipelineCloser closing) {
        left.close(closing);
        right.close(closing);
    }
}
