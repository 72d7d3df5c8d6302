package dev.braid.view.internal.model;

import dev.braid.Observer.StageWaits;
import java.time.Duration;

/** A snapshot of a pipeline stage's wait times. */
record StageTimes(long pipeline, Duration forInput, Duration forOutput, Duration forWindow) implements StageWaits {

    static StageTimes of(StageWaits waits) {
        return new StageTimes(waits.pipeline(), waits.forInput(), waits.forOutput(), waits.forWindow());
    }
}
