package dev.braid.pipeline.internal.graph;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An opened stage that prefetches from its single input in a separate task. Buffers and timed stages work this way. */
public class PrefetchingPull extends Pull {

    private final Pull input;
    private final LaneMerger merger;

    protected PrefetchingPull(OpeningContext opening, String name, Stage input) {
        this.merger = new LaneMerger(opening, name, Lane.CAPACITY);
        Segment segment = opening.newSegment();
        // This inlines merger.add(input): stages are opened recursively, so each extra frame reduces the maximum chain length.
        this.input = merger.addOpened(input, BufferStage.openForLane(opening.withSegment(segment), input), segment);
    }

    @Override
    public Object next() throws Exception {
        return forward(take());
    }

    /** Returns the next element of the input, or a signal. */
    protected final Object take() throws Exception {
        return merger.next();
    }

    /** Returns the next element of the input, or a signal; null if none arrives within {@code nanos}. */
    protected final @Nullable Object take(long nanos) throws Exception {
        return merger.next(nanos);
    }

    /**
     * Like {@link #take(long)}, but for a reader that will simply wait again after a timeout. The deadlock detector therefore treats the
     * reader as blocked.
     */
    protected final @Nullable Object takeUnderBackpressure(long nanos) throws Exception {
        return merger.nextUnderBackpressure(nanos);
    }

    /** Returns the segments from which the next element can come. */
    protected final List<Segment> writers() {
        return merger.writers();
    }

    @Override
    public void close(PipelineCloser closing) {
        merger.close(closing);
        input.close(closing);
    }

    @Override
    public int waiting() {
        return merger.waiting();
    }
}
