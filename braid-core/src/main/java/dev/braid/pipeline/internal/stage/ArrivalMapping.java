package dev.braid.pipeline.internal.stage;

import dev.braid.Outcome;
import dev.braid.internal.stream.StageDelivery;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Signal;

/** Converts the results and failures of a parallel stage's tasks to elements. Used when a downstream stage handles failed elements. */
enum ArrivalMapping implements StageDelivery.Arrival {

    /** A failure becomes a failed element. */
    SIGNALS {
        @Override
        public Object mapSuccess(Object result, int attempts) {
            return result;
        }

        @Override
        public Object mapFailure(Object task, Throwable failure, int attempts) {
            return Signal.failed(failure, task);
        }
    },

    /**
     * Results and failures become outcomes. An element that failed upstream arrives as a successful result whose value is a {@link Signal}.
     */
    OUTCOMES {
        @Override
        public Object mapSuccess(Object result, int attempts) {
            return result instanceof Signal signal
                    ? mapFailure(signal, signal.failure(), 1)
                    : Ownership.moveInto(new Outcome.Success<>(Ownership.valueOf(result), attempts), result);
        }

        @Override
        public Object mapFailure(Object task, Throwable failure, int attempts) {
            Ownership.release(task);
            return new Outcome.Failure<>(failure, attempts);
        }
    }
}
