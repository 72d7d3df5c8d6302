package dev.braid.view.internal.model;

import dev.braid.Observer.StageWaits;
import java.time.Duration;

/** The waits of a stage of a pipeline at one moment. */
record StageTimes(long pipeline, Duration forInput, Duration forOutput, Duration forWindow) implements StageWaits {

    static StageTimes of(StageWaits waits) {
        return new StageTimes(waits.pipeline(), waits.forInput(), waits.forOutput(), waits.forWindow());
    }
}
