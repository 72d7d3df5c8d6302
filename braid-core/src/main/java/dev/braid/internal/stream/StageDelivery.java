package dev.braid.internal.stream;

import dev.braid.Outcome;
import dev.braid.internal.fanin.FanIn;
import org.jspecify.annotations.Nullable;

/** What the reader of a parallel stage receives for each task, and in which order. */
public sealed interface StageDelivery {

    /** Returns whether the reader takes the elements in input order rather than completion order. */
    boolean isOrdered();

    /** Returns whether the reader receives every failure, so that none fails the run. */
    default boolean includesAllFailures() {
        return false;
    }

    /** Returns the element for a result. Called by the task's thread. */
    default Object ofResult(Object task, Object result, FanIn.Control run) {
        return result;
    }

    /** Returns the element for a failure that does not fail the run, or null to omit it. Called by the task's thread. */
    default @Nullable Object ofFailure(Object task, Throwable failure, FanIn.Control run) {
        return null;
    }

    /** The reader receives plain results. */
    enum PlainResults implements StageDelivery {
        IN_COMPLETION_ORDER,
        IN_INPUT_ORDER,

        /** In input order, for a reader that may stop early. A failure waits until that reader reaches its element. */
        UP_TO_FAILURE;

        @Override
        public boolean isOrdered() {
            return this != IN_COMPLETION_ORDER;
        }
    }

    /** A later stage handles failed elements, so the reader receives an element for every task. */
    record ResultsAndFailures(boolean isOrdered, Arrival mapping) implements StageDelivery {

        @Override
        public boolean includesAllFailures() {
            return true;
        }

        @Override
        public Object ofResult(Object task, Object result, FanIn.Control run) {
            return mapping.mapSuccess(result, run.attempts());
        }

        @Override
        public Object ofFailure(Object task, Throwable failure, FanIn.Control run) {
            return mapping.mapFailure(task, failure, run.attempts());
        }
    }

    /** The tasks are not elements but steps of a reduction, which receives an {@link EndedTask} for each result or tolerated failure. */
    record ReductionSteps() implements StageDelivery {

        @Override
        public boolean isOrdered() {
            return false;
        }

        @Override
        public Object ofResult(Object task, Object result, FanIn.Control run) {
            return new EndedTask(task, new Outcome.Success<>(result, run.attempts()));
        }

        @Override
        public Object ofFailure(Object task, Throwable failure, FanIn.Control run) {
            return new EndedTask(task, new Outcome.Failure<>(failure, run.attempts()));
        }
    }

    /** Maps the outcomes of finished tasks to elements for the reader. */
    interface Arrival {

        /** Returns the element for a result. */
        Object mapSuccess(Object result, int attempts);

        /** Returns the element for a failure of {@code task}. */
        Object mapFailure(Object task, Throwable failure, int attempts);
    }

    /** A task with its outcome. */
    record EndedTask(Object task, Outcome<Object> outcome) {}
}
