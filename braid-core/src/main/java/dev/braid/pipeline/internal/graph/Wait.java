package dev.braid.pipeline.internal.graph;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The condition for which a segment waits, and the segments that can bring it about. For the {@link DeadlockDetector}.
 *
 * @param canProceed whether the segment need not wait any more
 * @param blockedBy returns the segments of which any can end the wait; no other thread can. Called by the deadlock detector at any time
 * @param fullLane the lane in which the segment waits for room; null if it waits for something else
 * @param makeRoom tries to resolve a deadlock by making more room, and returns whether it did
 */
public record Wait(BooleanSupplier canProceed, Supplier<List<Segment>> blockedBy, @Nullable Lane fullLane, BooleanSupplier makeRoom) {

    /** Creates a wait that only {@linkplain Lane#extend extending} the full lane can resolve, if there is one. */
    public Wait(BooleanSupplier canProceed, Supplier<List<Segment>> blockedBy, @Nullable Lane fullLane) {
        this(canProceed, blockedBy, fullLane, fullLane == null ? () -> false : fullLane::extend);
    }

    /** Returns a wait for an element or the end. */
    public static Wait forElement(BooleanSupplier canProceed, List<Segment> blockedBy) {
        return new Wait(canProceed, () -> blockedBy, null);
    }
}
