package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import org.jspecify.annotations.Nullable;

/** One running parallel stage, as the owner of the results that it produces. */
public final class ResultOwner {

    private final ResultTracker tracker;
    private final DiscardHandler own;
    private final DiscardHandler handler;
    private final DiscardHandler closing;
    private final @Nullable KeptResults kept;

    /**
     * Creates an owner.
     *
     * @param own the handler of the stage's policy
     * @param handler the handler for the stage's results, which falls back to others in its scope
     * @param closing the handler for results that {@code count()} has counted
     * @param kept what the nearest {@code distinct} downstream has kept
     */
    ResultOwner(ResultTracker tracker, DiscardHandler own, DiscardHandler handler, DiscardHandler closing, @Nullable KeptResults kept) {
        this.tracker = tracker;
        this.own = own;
        this.handler = handler;
        this.closing = closing;
        this.kept = kept;
    }

    public DiscardHandler handler() {
        return handler;
    }

    /** Starts to track a result that the stage has produced, and that its {@link #handler()} has an action for. */
    public PendingResult track(Object value) {
        try {
            return tracker.track(value, this);
        } catch (OutOfMemoryError full) {
            handler.discard(value);
            throw full;
        }
    }

    /**
     * Returns whether {@code value}, which the stage's function has returned, is the result that it was given rather than a new one.
     *
     * <p>Identity proves nothing for small numbers: order 7 may have become invoice 7. If this stage has a different handler of its own,
     * such a number counts as new, so that handler gets it. The worst outcome is then that the input is never undone.
     */
    public boolean passesOn(PendingResult input, Object value) {
        ResultOwner first = tracker.ownerOf(input);
        if (first == null && handler.handles(value)) {
            tracker.adopt(input, this);
        }
        return first == null || !ResultIds.isCachedNumber(value) || !own.handles(value) || hasSameAction(first, value);
    }

    boolean hasSameAction(ResultOwner other, Object value) {
        return handler.hasSameAction(other.handler, value);
    }

    /** Passes a result that nobody has received to its handler, unless it duplicates one that {@code distinct} has kept. */
    void discard(PendingResult result, Object value) {
        if (kept == null || !kept.protects(result, value, this)) {
            (result.counted ? closing : handler).discard(value);
        }
    }
}
