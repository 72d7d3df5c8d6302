package dev.braid.pipeline.internal.graph;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** An opened stage whose function may read branches or a group during the run, such as that of {@code using}. */
public final class LateReader {

    /** Stands for stages without branches around them. */
    private static final LateReader NONE = new LateReader(null, null);

    private final @Nullable Segment segment;
    private final @Nullable UnreadBranches branches;
    private final AtomicBoolean isRemoved = new AtomicBoolean();
    private final Runnable close = this::close;

    private LateReader(@Nullable Segment segment, @Nullable UnreadBranches branches) {
        this.segment = segment;
        this.branches = branches;
    }

    /**
     * Registers a stage.
     *
     * @param segment the segment in which the function is called
     * @param branches those around the stage; null if there are none
     */
    static LateReader of(Segment segment, @Nullable UnreadBranches branches) {
        if (branches == null) {
            return NONE;
        }
        LateReader reader = new LateReader(segment, branches);
        for (UnreadBranches each = branches; each != null; each = each.outer()) {
            each.add(reader, segment);
        }
        segment.onEnd(reader.close);
        return reader;
    }

    /**
     * Called when the function has returned and will not be called again.
     *
     * @throws IllegalArgumentException if a branch is left that nothing can read any more
     */
    public void end() {
        remove(false);
    }

    /** Called when the function will not be called any more, because no more elements are wanted. */
    public void close() {
        remove(true);
    }

    private void remove(boolean isClosed) {
        if (segment == null || !isRemoved.compareAndSet(false, true)) {
            return;
        }
        segment.removeOnEnd(close);
        for (UnreadBranches each = branches; each != null; each = each.outer()) {
            each.remove(this, isClosed);
        }
    }
}
