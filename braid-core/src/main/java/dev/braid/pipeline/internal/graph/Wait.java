package dev.braid.pipeline.internal.graph;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes a wait to the {@link DeadlockDetector}: the condition that a segment is waiting for, and the segments that can satisfy it.
 *
 * @param canProceed returns whether the segment can stop waiting
 * @param blockedBy returns the segments that can unblock the waiter. Any one of these segments is enough, and no other thread can unblock
 *     the waiter. The deadlock detector may call this supplier at any time
 * @param fullLane the full lane that the segment is blocked on, or null if it is waiting for something else
 * @param makeRoom tries to resolve a deadlock by enlarging a buffer, and returns whether a buffer was enlarged
 */
public record Wait(BooleanSupplier canProceed, Supplier<List<Segment>> blockedBy, @Nullable Lane fullLane, BooleanSupplier makeRoom) {

    /** Creates a wait that tries to resolve a deadlock by {@linkplain Lane#extend extending} {@code fullLane}, if that is not null. */
    public Wait(BooleanSupplier canProceed, Supplier<List<Segment>> blockedBy, @Nullable Lane fullLane) {
        this(canProceed, blockedBy, fullLane, fullLane == null ? () -> false : fullLane::extend);
    }

    /** Returns a wait for the next element or the end signal. */
    public static Wait forElement(BooleanSupplier canProceed, List<Segment> blockedBy) {
        return new Wait(canProceed, () -> blockedBy, null);
    }
}
