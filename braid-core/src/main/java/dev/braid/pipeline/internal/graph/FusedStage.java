package dev.braid.pipeline.internal.graph;

import java.util.List;

/**
 * Describes a single-input stage that runs on the pulling thread, and is thus fused with its neighbors into one loop.
 *
 * @param label the name in diagrams and messages
 * @param input the stage upstream
 * @param stopsEarly whether the stage may finish without reading all of its input
 * @param factory creates the opened stage
 */
public record FusedStage(String label, Stage input, boolean stopsEarly, PullFactory factory) implements Stage {

    /** Describes a stage that reads its input for as long as it is read itself. */
    public FusedStage(String label, Stage input, PullFactory factory) {
        this(label, input, false, factory);
    }

    /** Describes a stage that may finish without reading all of its input. */
    public static FusedStage stoppingEarly(String label, Stage input, PullFactory factory) {
        return new FusedStage(label, input, true, factory);
    }

    /** Creates the opened stage for one run. */
    @FunctionalInterface
    public interface PullFactory {

        /** Creates a stage that pulls from {@code upstream}. */
        Pull create(Pull upstream, FailureHandling handling);
    }

    @Override
    public Pull open(OpeningContext opening) {
        OpeningContext upstream = stopsEarly ? opening.stoppingEarly() : opening;
        return factory.create(upstream.open(input), opening.failureHandling(this));
    }

    @Override
    public List<Stage> inputs() {
        return List.of(input);
    }
}
