package dev.braid.pipeline.internal.graph;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Represents an opened stage whose user function may start reading a branch or group during the run. One example is {@code using}. */
public final class LateReader {

    /** A no-op instance for stages that have no unread branches in scope. */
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
     * @param branches the unread branches in the stage's scope, or null if there are none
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
     * @throws IllegalArgumentException if a branch is still unread and no other function can read it
     */
    public void end() {
        remove(false);
    }

    /** Called when the function will not be called again because no more elements are wanted. */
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
