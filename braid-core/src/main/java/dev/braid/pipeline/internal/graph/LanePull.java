package dev.braid.pipeline.internal.graph;

import dev.braid.Context;
import java.util.function.BooleanSupplier;

/** Reads from a lane that another segment writes to, until the writer ends the lane. */
public final class LanePull extends Pull {

    private final Lane lane;
    private final Gate gate;
    private final Segment segment;
    private final Runnable onTruncated;
    private final Runnable close;

    /**
     * Whether the end of the lane has been reached. Written by the reading thread, and read by other threads after the reading thread has
     * stopped.
     */
    private boolean ended;

    /**
     * Creates the reader of {@code lane}.
     *
     * @param gate the gate at which the lane's reader waits
     * @param opening the context of the stage that reads
     * @param capacity the new capacity of the lane
     */
    public LanePull(Lane lane, Gate gate, OpeningContext opening, int capacity) {
        this(lane, gate, opening.segment(), opening::reportTruncation, capacity);
    }

    public LanePull(Lane lane, Gate gate, Segment segment, Runnable onTruncated, int capacity) {
        this.lane = lane;
        this.gate = gate;
        this.segment = segment;
        this.onTruncated = onTruncated;
        this.close = lane::close;
        if (!lane.setOnlyReader(segment)) {
            throw new IllegalStateException(
                    lane + " and already has a reader; use it once, and call broadcast on it if several stages need it");
        }
        lane.setCapacity(capacity);
        // If the lane stayed open after its reader had stopped, the writer would block on the lane and starve the other branches.
        segment.onEnd(close);
    }

    @Override
    public Object next() throws Exception {
        while (true) {
            boolean inputEnded = lane.hasEnded(); // read before polling: if the flag is set, an empty lane stays empty
            Object element = lane.poll();
            if (element != null) {
                return Signal.isFailed(element) ? element : emit(element);
            }
            if (inputEnded) {
                Context.current().throwIfCancelled(); // a cancelled writer ends its lane early
                ended = true;
                if (lane.isTruncated()) {
                    onTruncated.run();
                }
                return Signal.END;
            }
            BooleanSupplier ready = () -> lane.isReady() || lane.hasEnded();
            segment.await(gate, ready, Wait.forElement(ready, lane.writers()));
        }
    }

    /** Whether the lane has been read to its end. */
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public void close(PipelineCloser closing) {
        lane.close(closing);
        segment.removeOnEnd(close);
    }

    @Override
    public int waiting() {
        return lane.size();
    }
}
