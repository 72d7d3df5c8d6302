package dev.braid.pipeline.internal.graph;

import java.util.List;

/**
 * The description of a stage that splits one input into branches. The splitter is opened by the stage that joins the branches.
 *
 * @param hasBuffers true if a task fills a buffer for each branch; false if the branches pull directly from the input
 */
public record SplitterStage(String label, Stage input, boolean hasBuffers) implements Stage {

    @Override
    public Pull open(OpeningContext opening) {
        throw new IllegalStateException(label + " is opened by the stage that joins its branches");
    }

    @Override
    public List<Stage> inputs() {
        return List.of(input);
    }

    /** Compares by identity, because two splitters with equal components still have separate branches. */
    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
