package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * Tells a stage inside a branch or group that its input is incomplete.
 *
 * <p>When a splitter's input fails, the branches receive a normal end signal, and the failure is thrown where the branches join. Throwing
 * the failure in each branch would cancel the other branches before they had processed their elements. After such a failure, however, a
 * stage that aggregates its input must not emit its result. The result would be wrong, and a sink that stops after receiving it would never
 * see the failure.
 */
public final class Truncation {

    /** The flag of the next downstream stage in this branch that checks for truncation, or null if there is none. */
    private final @Nullable Truncation downstream;

    /** Set by the thread that reaches the end of the branch, before it forwards the end signal. */
    private volatile boolean hasOccurred;

    Truncation(@Nullable Truncation downstream) {
        this.downstream = downstream;
    }

    /** Returns whether the input was cut short. Called after the input has returned the end signal. */
    public boolean hasOccurred() {
        return hasOccurred;
    }

    /**
     * Returns whether a stage may emit what it emits at the end of its input. Called after the input has returned the end signal.
     *
     * @throws Exception if the calling code is cancelled or interrupted, because the source may have ended for that reason
     */
    public boolean isInputComplete() throws Exception {
        StageFailures.throwIfStopped();
        return !hasOccurred;
    }

    void report() {
        for (Truncation each = this; each != null; each = each.downstream) {
            each.hasOccurred = true;
        }
    }
}
