package dev.braid.pipeline.internal.graph;

import dev.braid.pipeline.internal.graph.Stage.Trait;

/** Decides whether {@code forEachOnCaller} reads a segment's sources on the calling thread. Used by the thread that opens them. */
public final class SegmentSources {
    private boolean hasIterator;

    /** Whether a source is there to wait for input, as a channel is. The consumer may be the one to supply that input. */
    private boolean hasWaitingSource;

    /** How many {@code using} sources have not been opened. Until then, their elements may come from an iterator. */
    private int unopened;

    void add(Stage stage) {
        hasIterator |= stage.has(Trait.READS_ITERATOR);
        hasWaitingSource |= stage.has(Trait.UNREPEATABLE) && !stage.has(Trait.READS_ITERATOR);
        unopened += stage.has(Trait.MAY_READ_ITERATOR) ? 1 : 0;
    }

    public void onResourceOpened() {
        unopened--;
    }

    boolean belongToCaller() {
        return (hasIterator || unopened > 0) && !hasWaitingSource;
    }
}
