package dev.braid.view.internal.model;

import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.StageCounts;
import java.util.List;

/** A snapshot of a pipeline's counts. */
record PipelineCounts(long pipeline, long read, long delivered, List<StageCounts> stages) implements PipelineProgress {

    static PipelineCounts of(PipelineProgress progress) {
        return new PipelineCounts(progress.pipeline(), progress.read(), progress.delivered(), progress.stages());
    }
}
