package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * Tells a stage inside a branch or group that its input is incomplete.
 *
 * <p>When the input of a splitter fails, its branches get an ordinary end, and the failure is thrown where they join. Throwing it in each
 * branch would cancel the others before they have processed their elements. A stage that emits a total at the end must not do so then: the
 * total would be wrong, and a sink that stops after it would never see the failure.
 */
public final class Truncation {

    /** The next stage downstream in the same branch that asks; null if there is none. */
    private final @Nullable Truncation downstream;

    /** Set by the thread that reads the end of the branch, before it passes that end on. */
    private volatile boolean hasOccurred;

    Truncation(@Nullable Truncation downstream) {
        this.downstream = downstream;
    }

    /** Returns whether the input was cut short. Called after the input's end. */
    public boolean hasOccurred() {
        return hasOccurred;
    }

    void report() {
        for (Truncation each = this; each != null; each = each.downstream) {
            each.hasOccurred = true;
        }
    }
}
