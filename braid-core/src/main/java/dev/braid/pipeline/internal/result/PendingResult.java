package dev.braid.pipeline.internal.result;

import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.run.Writes.WriteClaim;
import org.jspecify.annotations.Nullable;

/**
 * The state of one result, from the time its task returns until no element carries the result. Only the {@link ResultTracker} changes this
 * state, and only while holding the tracker's lock.
 */
public final class PendingResult extends IntrusiveList.Node<PendingResult> {

    final ResultTracker tracker;
    final ResultOwner owner;

    /** Null unless the result has an undo action. */
    final @Nullable WriteClaim claim;

    /** The result and its identity, or null once the result is no longer pending. */
    @Nullable ResultKey key;

    /** The number of elements that carry this result. */
    int references = 1;

    /** The number of functions and sinks that were given this result and have not passed it on. */
    int borrowers;

    /** Whether the caller will receive this result if the sink returns normally. */
    boolean returned;

    /** Whether {@code count()} has counted this result. */
    boolean counted;

    /** Whether a stage has skipped this result on purpose. */
    boolean skipped;

    /** Whether a later stage with its own release action for this result has passed it on. */
    boolean isReleaseRequested;

    /** Whether {@code distinct} has skipped this result and kept the same resource, which must therefore not be released. */
    boolean isDuplicate;

    /**
     * The result into which this one was merged, or null. Merged results refer to the same object, and the target holds their combined
     * state.
     */
    @Nullable PendingResult mergedInto;

    PendingResult(ResultTracker tracker, ResultKey key, ResultOwner owner, @Nullable WriteClaim claim) {
        this.tracker = tracker;
        this.key = key;
        this.owner = owner;
        this.claim = claim;
    }

    public ResultTracker tracker() {
        return tracker;
    }

    /** Returns whether user code has the result, or {@code count()} has counted it. */
    boolean isDelivered() {
        return borrowers > 0 || counted;
    }

    /** Returns the object that holds this result's state. */
    PendingResult current() {
        PendingResult current = this;
        while (current.mergedInto != null) {
            current = current.mergedInto;
        }
        return current;
    }
}
