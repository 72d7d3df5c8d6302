package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.Writes;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Owns the results that one running parallel stage produces. */
public final class ResultOwner {

    private final ResultTracker tracker;
    private final DiscardHandler handler;
    private final DiscardHandler releases;
    private final DiscardHandler requested;
    private final boolean inBroadcast;
    private final StagePlace place;
    private final long window;

    /** Null until the stage has its first result. Written under the lock by that result's task, and read by all tasks. */
    private volatile @Nullable StageWrites writes;

    /** Whether the stage's tasks have finished; written under the lock by the thread that closes the stage. */
    private volatile boolean isClosed;

    /** The handler of the stage's own policy if a {@code distinct} stage follows; otherwise null. */
    private final @Nullable DiscardHandler duplicateScope;

    /**
     * The {@code distinct} stages that this stage's results may reach. Initially, these are the downstream {@code distinct} stages. A
     * {@code distinct} stage in a branch or group is added when it first keeps one of the results.
     */
    private final Set<KeptResults> distinctStages = ConcurrentHashMap.newKeySet();

    /**
     * Creates an owner.
     *
     * @param own the handler of the stage's own policy
     * @param handler the handler for the stage's results, which falls back to the other handlers in scope
     * @param releases the actions of {@code handler} that only release a resource, for results that were skipped or counted
     * @param requested the actions of {@code releases} that {@code count()} calls: all but another stage's {@code closingDiscarded()}
     * @param kept the results kept by the nearest downstream {@code distinct} stage
     * @param inBroadcast whether other branches may have received the stage's inputs
     * @param window the stage's window
     */
    ResultOwner(
            ResultTracker tracker,
            DiscardHandler own,
            DiscardHandler handler,
            DiscardHandler releases,
            DiscardHandler requested,
            @Nullable KeptResults kept,
            boolean inBroadcast,
            StagePlace place,
            long window) {
        this.place = place;
        this.window = handler.undoes() ? window : 0;
        this.tracker = tracker;
        this.handler = handler;
        this.releases = releases;
        this.requested = requested;
        this.inBroadcast = inBroadcast;
        this.duplicateScope = kept == null ? null : own;
        for (KeptResults each = kept; each != null; each = each.downstream()) {
            distinctStages.add(each);
        }
    }

    public DiscardHandler handler() {
        return handler;
    }

    public Writes writes() {
        StageWrites known = writes;
        return (known == null ? join() : known).writes;
    }

    private synchronized StageWrites join() {
        StageWrites known = writes;
        if (known == null) {
            known = tracker.writesOf(place.rankOf(handler));
            known.addStage(window);
            writes = known;
        }
        return known;
    }

    /** Called when the stage's tasks have finished. */
    public void close() {
        synchronized (this) {
            StageWrites known = writes;
            if (known == null || isClosed) {
                return;
            }
            isClosed = true;
            known.removeStage(window);
        }
        for (KeptResults stage : distinctStages) {
            stage.forgetUnneededWrites();
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    /**
     * Returns whether the stage must track {@code value}, which its function returned for {@code input}. Not called if the function passed
     * on a tracked input.
     *
     * <p>If the function returns its untracked input, that input is normally tracked as a result. Inside a {@code broadcast}, the input is
     * tracked only if it is an ID, such as the name of an uploaded file, because any other object is shared with the other branches.
     */
    public boolean owns(Object value, Object input) {
        return handler.handles(value) && (!inBroadcast || value != input || ResultIds.isId(value));
    }

    /** Starts to track a result that the stage {@linkplain #owns owns}. */
    public PendingResult track(Object value) {
        try {
            return tracker.track(value, this, writes().add(value, handler));
        } catch (OutOfMemoryError full) {
            handler.discard(value);
            throw full;
        }
    }

    /**
     * Returns the key that identifies a result of this stage.
     *
     * <p>A result with an undo action is scoped to its write. For other IDs, if a {@code distinct} stage follows, equal ones with the same
     * handler count as one result. Otherwise, releasing one ID could release an equal ID that {@code distinct} had yet to keep. Without
     * {@code distinct}, an ID is scoped to this stage, because two stages may return the same number for different resources. Any other
     * object is compared by identity, regardless of which stage returns it.
     */
    ResultKey keyOf(Object value, @Nullable WriteClaim claim) {
        if (claim != null) {
            return ResultKey.byIdentity(value, claim.write());
        }
        if (duplicateScope != null && ResultIds.isComparedByValue(value)) {
            return ResultKey.byValue(value, duplicateScope);
        }
        return ResultKey.byIdentity(value, ResultIds.isId(value) ? this : null);
    }

    /** Returns whether {@code value} is an ID that a downstream {@code distinct} stage may yet keep, if another task returns it too. */
    public boolean isComparedByDistinct(Object value) {
        return duplicateScope != null && handler.comparesByValue(value);
    }

    /** Called when the stage's function passes on an earlier stage's results. */
    public void onPassedOn(List<PendingResult> results) {
        if (requested != DiscardHandler.NONE) {
            tracker.requestRelease(results, requested);
        }
    }

    /**
     * Returns whether {@code count()} may release {@code value}. A stage that did not ask for that may return an object that its tasks
     * still share, such as the {@code PrintWriter} returned by {@code printf}.
     */
    boolean requestsRelease(Object value) {
        return requested.handles(value);
    }

    boolean releases(Object value) {
        return releases.handles(value);
    }

    /** Called when a {@code distinct} stage keeps one of this owner's results. */
    void onKept(KeptResults stage) {
        if (!distinctStages.contains(stage)) {
            for (KeptResults evicted : distinctStages.stream().filter(KeptResults::isEvicted).toList()) {
                distinctStages.remove(evicted);
                evicted.forgetUnneededWrites();
            }
            distinctStages.add(stage);
        }
    }

    /** Disposes of a result that no element carries anymore. */
    void settle(PendingResult result, Object value) {
        boolean isLeftBehind = !result.isDelivered() && !result.skipped && !result.isDuplicate;
        if (result.claim != null) {
            if (isLeftBehind) {
                result.claim.drop();
                return;
            }
            if (result.isDelivered()) {
                result.claim.deliver();
            } else {
                result.claim.skip();
            }
        }
        if (result.borrowers == 0 && !result.isDuplicate && !hasKeptDuplicate(result, value)) {
            (isLeftBehind ? handler : releases).discard(value);
        }
    }

    private boolean hasKeptDuplicate(PendingResult result, Object value) {
        for (KeptResults stage : distinctStages) {
            if (stage.hasDuplicateOf(result, value)) {
                return true;
            }
        }
        return false;
    }
}
