package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.Propagation;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Finds what a pipeline propagates because one of its stages does. That is only what the stages copy from the caller. A handwritten
 * propagator may give its stage another role, which the other stages must not get.
 */
final class PipelinePropagation {

    private PipelinePropagation() {}

    /** Returns the copies of {@code last} and all stages upstream. Inner pipelines do not exist yet, so they are not included. */
    static Propagation ofStages(Stage last) {
        Propagation all = Propagation.NONE;
        if (!Propagation.isInUse()) {
            return all;
        }
        Set<Stage> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Stage> remaining = new ArrayDeque<>(List.of(last));
        for (Stage stage = remaining.poll(); stage != null; stage = remaining.poll()) {
            if (visited.add(stage)) {
                all = all.and(stage.propagation().copies());
                remaining.addAll(stage.openedStages());
            }
        }
        return all.inheritable();
    }
}
