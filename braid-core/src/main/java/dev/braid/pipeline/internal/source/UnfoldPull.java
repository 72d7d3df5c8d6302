package dev.braid.pipeline.internal.source;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.Optional;

/** Emits elements computed from a state, until the function returns an empty optional. */
public final class UnfoldPull extends BlockingSourcePull {

    /** The error message for a function that returns null. */
    public static final String NULL_STEP = "unfold: the function returned null; return Optional.empty() after the last element";

    private final TaskFunction<Object, Optional<Step>, Exception> function;
    private Object state;

    private UnfoldPull(OpeningContext opening, Object first, TaskFunction<Object, Optional<Step>, Exception> function) {
        super(opening);
        this.state = first;
        this.function = function;
    }

    /** An element to emit, and the next state. */
    public record Step(Object element, Object state) {}

    public static Stage of(Object first, TaskFunction<Object, Optional<Step>, Exception> function) {
        return StageDescription.source("unfold", (opening, _) -> new UnfoldPull(opening, first, function), Trait.UNREPEATABLE);
    }

    @Override
    Object read() throws Exception {
        Optional<Step> next = function.apply(state);
        if (next.isEmpty()) {
            return Signal.END;
        }
        state = next.get().state();
        return next.get().element();
    }
}
