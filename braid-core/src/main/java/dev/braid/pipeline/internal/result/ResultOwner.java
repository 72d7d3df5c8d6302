package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One running parallel stage, as the owner of the results that it produces. */
public final class ResultOwner {

    private final ResultTracker tracker;
    private final DiscardHandler handler;
    private final DiscardHandler closing;
    private final boolean asksForClosing;
    private final boolean inBroadcast;

    /** The handler of the stage's own policy if a {@code distinct} stage follows; otherwise null. */
    private final @Nullable DiscardHandler duplicateScope;

    /** The {@code distinct} stages that its results may reach: those downstream, and those in branches and groups that have kept one. */
    private final Set<KeptResults> distinctStages = ConcurrentHashMap.newKeySet();

    /**
     * Creates an owner.
     *
     * @param own the handler of the stage's own policy
     * @param handler the handler for the stage's results, which falls back to others in its scope
     * @param closing the handler for results that {@code count()} has counted
     * @param asksForClosing whether the stage's own policy or the pipeline's has {@code closingDiscarded()}
     * @param kept what the nearest {@code distinct} downstream has kept
     * @param inBroadcast whether other branches may have received the stage's inputs
     */
    ResultOwner(
            ResultTracker tracker,
            DiscardHandler own,
            DiscardHandler handler,
            DiscardHandler closing,
            boolean asksForClosing,
            @Nullable KeptResults kept,
            boolean inBroadcast) {
        this.tracker = tracker;
        this.handler = handler;
        this.closing = closing;
        this.asksForClosing = asksForClosing;
        this.inBroadcast = inBroadcast;
        this.duplicateScope = kept == null ? null : own;
        for (KeptResults each = kept; each != null; each = each.downstream()) {
            distinctStages.add(each);
        }
    }

    public DiscardHandler handler() {
        return handler;
    }

    /**
     * Returns whether the stage has to track what its function has returned for an input that it does not pass on as a tracked element.
     * Returning an untracked input usually makes it a result. In a {@code broadcast}, that holds only for an ID, such as the name of the
     * file that was uploaded: any other object is the very one that the other branches use.
     */
    public boolean owns(Object value, Object input) {
        return handler.handles(value) && (!inBroadcast || value != input || ResultIds.isId(value));
    }

    /** Starts to track a result that the stage {@linkplain #owns owns}. */
    public PendingResult track(Object value) {
        try {
            return tracker.track(value, this);
        } catch (OutOfMemoryError full) {
            handler.discard(value);
            throw full;
        }
    }

    /**
     * Returns the key of one of its results. Equal IDs with the same handler are one result if a {@code distinct} stage follows, or
     * discarding one would undo the other before that stage has kept it. Otherwise an ID belongs to this stage, since two stages may return
     * the same number for different rows. Any other object is the same result whichever stage returns it.
     */
    ResultKey keyOf(Object value) {
        if (duplicateScope != null && ResultIds.isComparedByValue(value)) {
            return ResultKey.byValue(value, duplicateScope);
        }
        return ResultKey.byIdentity(value, ResultIds.isId(value) ? this : null);
    }

    /**
     * Returns whether a counted result stays open until the run finishes. A stage that did not ask for closing may return an object that
     * its tasks still share, such as the {@code PrintWriter} from {@code printf}.
     */
    boolean closesCountedAtEnd(Object value) {
        return !asksForClosing && closing.handles(value);
    }

    /** Called when a {@code distinct} stage keeps one of its results. */
    void onKept(KeptResults stage) {
        if (!distinctStages.contains(stage)) {
            distinctStages.removeIf(KeptResults::isEvicted);
            distinctStages.add(stage);
        }
    }

    /** Passes a result that nobody has received to its handler, unless it duplicates one that {@code distinct} has kept. */
    void discard(PendingResult result, Object value) {
        for (KeptResults stage : distinctStages) {
            if (stage.hasDuplicateOf(result, value)) {
                return;
            }
        }
        (result.counted ? closing : handler).discard(value);
    }
}
