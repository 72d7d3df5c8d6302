package dev.braid.pipeline.internal.graph;

import dev.braid.FanOut;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One stage of a pipeline: immutable, opened anew for each run. Most stages are a {@link StageDescription}, or a {@link FusedStage} if they
 * run in the thread that pulls from them.
 */
public interface Stage {

    /**
     * Opens this stage and all upstream for one run. Called in the thread that calls the sink: starts nothing, opens no resource and calls
     * no function of the user.
     */
    Pull open(OpeningContext opening);

    /**
     * As {@link #open(OpeningContext)}. If the stage returns its elements from buffers of its own, each holds {@code capacity} elements.
     */
    default Pull open(OpeningContext opening, int capacity) {
        return open(opening);
    }

    /** Opens the stage so that it returns outcomes instead of results, if it knows more about them than its elements show; else null. */
    default @Nullable Pull openOutcomes(OpeningContext opening) {
        return null;
    }

    /** Releases the resources that the user passed to this stage, because the pipeline could not be opened. */
    default void discard(PipelineCloser closing) {}

    /** Returns the name printed in diagrams and messages; empty for a stage that is not shown. */
    String label();

    /** Returns the policy of the tasks that this stage runs for elements. */
    default FanOut policy() {
        return FanOut.unlimited();
    }

    default boolean has(Trait trait) {
        return false;
    }

    /** Returns the stages from which this one gets its elements. */
    List<Stage> inputs();

    /** Returns the original stage if this one only renames another; otherwise this stage. */
    default Stage unnamed() {
        return this;
    }

    /** Returns the stages that {@link #open} opens, each as often as it does. */
    default List<Stage> openedStages() {
        return inputs();
    }

    /** What other stages need to know about a stage. */
    enum Trait {

        /** It is a source whose elements cannot be read again, so they are lost if a run ends before they reach a task. */
        UNREPEATABLE,

        /** Its function may read other pipelines during the run, among them branches and groups that it was given. */
        READS_LATER,

        /** A task of the run fills its buffers, so that the stages before and after them run concurrently. */
        FILLED_BY_TASK,

        /** Nested stages with its label are the same as one stage with all their inputs, as with a merge of merges. */
        ASSOCIATIVE
    }
}
