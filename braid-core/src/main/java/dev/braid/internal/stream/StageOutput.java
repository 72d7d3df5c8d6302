package dev.braid.internal.stream;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.LateResultOwner;
import dev.braid.internal.run.NullResults;

/**
 * What becomes of the outcomes of a parallel stage's tasks.
 *
 * @param results tracks the stage's inputs and results for the discard handlers
 */
public record StageOutput(StageDelivery delivery, ResultTracking results, NullResults nullResults) {

    /** Returns whether the stage is a reduction, whose tasks are not elements. */
    boolean reduces() {
        return delivery instanceof StageDelivery.ReductionSteps;
    }

    /** Keeps track of who owns the elements that enter and leave the stage. */
    public interface ResultTracking extends LateResultOwner {

        /** Called once, before the first task. Returns the handler for the stage's discarded results. */
        DiscardHandler start(CapturedState state, long window);

        /** Returns the element that represents the result of a task. */
        Object onSucceeded(Object task, Object result);

        /** Called when a task produces no element because it failed and the policy tolerates the failure. */
        void onOmitted(Object task);
    }
}
