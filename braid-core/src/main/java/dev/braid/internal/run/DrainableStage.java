package dev.braid.internal.run;

import dev.braid.internal.crew.IteratorSource;

/** What a {@link Drainer} needs to know about a parallel stage. */
public record DrainableStage(PipelineDrain pipeline, IteratorSource input, EarlierStages origin) {

    /** The stages upstream of the parallel stage. */
    public interface EarlierStages {

        /** Returns whether the elements come from another parallel stage. If so, only the stage's own failure drains it. */
        boolean followsParallelStage();

        /** Returns true only if the stages are waiting for the reads of their sources. Called by any thread. */
        boolean waitsForSources();

        /** Makes the pipeline's drain stop every source upstream, because the stage will start nothing more. */
        void onStageFailed();
    }

    boolean isFirst() {
        return !origin.followsParallelStage();
    }
}
