package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.stream.ParallelStageSpec;
import dev.braid.pipeline.internal.graph.HeldElements;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.TrackedElement;
import dev.braid.pipeline.internal.graph.UserFunctions;
import dev.braid.pipeline.internal.result.ResultOwner;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns what the function of a parallel stage returns into an element: the input that it passes on, or a new result of this stage. */
final class StageResults implements ParallelStageSpec.ResultTracking {

    private final Supplier<ResultOwner> ownerFactory;
    private final HeldElements held;

    /** Written before the first task starts. It is not known until all stages have been opened. */
    private @Nullable ResultOwner owner;

    /**
     * Creates the tracking for one opened stage.
     *
     * @param held the stage's inputs, and the results in its window
     */
    StageResults(Supplier<ResultOwner> ownerFactory, HeldElements held) {
        this.ownerFactory = ownerFactory;
        this.held = held;
    }

    /** Calls the stage's function for one attempt. */
    static Object apply(TaskFunction<Object, Object, Exception> function, Object element, String stage) throws Exception {
        Object result = UserFunctions.requireElement(function.apply(Ownership.lend(element)), stage);
        if (element instanceof TrackedElement input && input.isPassedOnAs(result)) {
            input.endLoan();
        }
        return result;
    }

    @Override
    public DiscardHandler start() {
        owner = ownerFactory.get();
        return owner.handler();
    }

    @Override
    public Object onSucceeded(Object task, Object result) {
        ResultOwner stage = Objects.requireNonNull(owner);
        if (task instanceof TrackedElement input) {
            if (input.isPassedOnAs(result)) {
                return Ownership.takeBack(input);
            }
            Ownership.receive(input);
        }
        if (stage.handler() == DiscardHandler.NONE || result instanceof Signal || !stage.owns(result, task)) {
            return result;
        }
        var element = new TrackedElement(result, stage.track(result));
        held.add(element);
        return element;
    }

    @Override
    public void onOmitted(Object task) {
        Ownership.release(task);
    }
}
