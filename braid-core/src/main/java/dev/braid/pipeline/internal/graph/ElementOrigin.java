package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * Records whether the elements at some point of a pipeline come from a parallel stage. Such elements are work in progress, which a drain
 * lets finish. A pipeline's description cannot tell, because an inner pipeline is created during the run, and may have a parallel stage.
 */
public final class ElementOrigin {

    /** The next point downstream, or null at the sink. */
    private final @Nullable ElementOrigin downstream;

    /** The input of the stage whose inner pipeline or branch contains this point, or null at the top level. */
    private final @Nullable ElementOrigin outerInput;

    /** Whether a parallel stage was opened upstream, in the same pipeline or an inner one; written by the thread that opens it. */
    private volatile boolean hasParallelStage;

    /** Whether the stage that reads this point is draining, and will emit nothing more; written by a thread of that stage. */
    private volatile boolean hasReaderStopped;

    ElementOrigin() {
        this(null, null);
    }

    private ElementOrigin(@Nullable ElementOrigin downstream, @Nullable ElementOrigin outerInput) {
        this.downstream = downstream;
        this.outerInput = outerInput;
    }

    /** Returns the point before the stage that emits at this point. */
    public ElementOrigin newInput() {
        return new ElementOrigin(this, outerInput);
    }

    /** Returns the end of the inner pipelines or branches of the stage that emits at this point, and reads {@code input}. */
    public ElementOrigin newInner(ElementOrigin input) {
        return new ElementOrigin(this, input);
    }

    /** Records that a parallel stage emits at this point. */
    public void addParallelStage() {
        for (ElementOrigin point = this; point != null && !point.hasParallelStage; point = point.downstream) {
            point.hasParallelStage = true;
        }
    }

    public boolean followsParallelStage() {
        return hasParallelStage || expandsResults();
    }

    public void onReaderStopped() {
        hasReaderStopped = true;
    }

    /** Returns whether a drain lets a source at this point continue, because it expands results that can still reach the sink. */
    boolean isWorkInProgress() {
        for (ElementOrigin point = this; point != null; point = point.downstream) {
            if (point.hasReaderStopped) {
                return false;
            }
        }
        return expandsResults();
    }

    /** Returns whether this point is in an inner pipeline or branch that processes the results of a parallel stage. */
    private boolean expandsResults() {
        for (ElementOrigin input = outerInput; input != null; input = input.outerInput) {
            if (input.hasParallelStage) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this point is in an inner pipeline or a branch. */
    public boolean isInner() {
        return outerInput != null;
    }
}
