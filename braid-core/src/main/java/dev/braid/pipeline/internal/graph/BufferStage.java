package dev.braid.pipeline.internal.graph;

import java.util.List;

/**
 * Describes {@code buffer(n)}. If an adjacent stage already has a buffer at this position, this stage only sets that buffer's capacity.
 * Otherwise, this stage adds a buffer.
 */
public record BufferStage(Stage input, int capacity) implements Stage {

    public BufferStage {
        ArgumentChecks.atLeastOne(capacity, "buffer", "the capacity");
    }

    @Override
    public Pull open(OpeningContext opening) {
        return input.unnamed().has(Trait.FILLED_BY_TASK)
                ? openForLane(opening, this)
                : new PrefetchingPull(opening, "buffer", this);
    }

    /**
     * Opens a stage whose elements the caller will put into a lane sized by {@link #laneCapacity}. If the stage is a {@code buffer(n)}, it
     * needs no lane of its own, and only sets the buffer capacity of the preceding stage.
     */
    static Pull openForLane(OpeningContext opening, Stage stage) {
        // Avoid helper calls here: stages are opened recursively, so extra frames add up in a long chain.
        if (!(stage.unnamed() instanceof BufferStage(Stage input, int capacity))) {
            return opening.register(stage, stage.open(opening.forStage(stage)));
        }
        Pull pull = input.unnamed().open(opening.forStage(input), capacity);
        return opening.register(stage, opening.register(input, pull));
    }

    /** Returns the lane capacity for the output of {@code stage}: n if the stage is a {@code buffer(n)}, and otherwise {@code usual}. */
    public static int laneCapacity(Stage stage, int usual) {
        return stage.unnamed() instanceof BufferStage buffer ? buffer.capacity : usual;
    }

    @Override
    public String label() {
        return "buffer " + capacity;
    }

    @Override
    public List<Stage> inputs() {
        return List.of(input);
    }
}
