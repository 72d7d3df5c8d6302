package dev.braid.pipeline.internal.graph;

import java.util.List;

/**
 * The description of {@code buffer(n)}. If a stage beside it has a buffer in this place, that one gets its capacity; otherwise it is a
 * buffer of its own.
 */
public record BufferStage(Stage input, int capacity) implements Stage {

    public BufferStage {
        ArgumentChecks.atLeastOne(capacity, "buffer", "a capacity");
    }

    @Override
    public Pull open(OpeningContext opening) {
        return input.unnamed().has(Trait.FILLED_BY_TASK)
                ? openForLane(opening, this)
                : new PrefetchingPull(opening, "buffer", this);
    }

    /**
     * Opens a stage for a caller that puts its elements into a lane of {@link #laneCapacity}. A buffer at the end then needs no lane of its
     * own. It sets the capacity of the buffers of the stage before it.
     */
    static Pull openForLane(OpeningContext opening, Stage stage) {
        // Without further calls, because the stages of a long chain are opened one inside the other.
        if (!(stage.unnamed() instanceof BufferStage(Stage input, int capacity))) {
            return opening.register(stage, stage.open(opening));
        }
        Pull pull = input.unnamed().open(opening, capacity);
        return opening.register(stage, opening.register(input, pull));
    }

    /** Returns the capacity of a lane for the elements of {@code stage}: the capacity of a buffer at its end, otherwise {@code usual}. */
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
