package dev.braid.pipeline.internal.result;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import org.jspecify.annotations.Nullable;

/**
 * The discard handlers that are in effect where a stage is opened. A result goes to the first of the following handlers that has a matching
 * action. Only the first can undo work; the others only release resources.
 *
 * <ol>
 * <li>the handler of the stage that produced it,
 * <li>the handler of the policy passed to {@code under},
 * <li>the handlers of the stages in enclosing pipelines, unless the result is an ID, which may mean something else there,
 * <li>{@code closingDiscarded()}, if any stage of this pipeline or an enclosing pipeline has that option.
 * </ol>
 */
public final class DiscardScope {

    private final ResultTracker tracker;
    private final DiscardHandler under;
    private final NestingLevel level;

    /**
     * The results kept by the nearest downstream {@code distinct} stage. Null if there is no such stage, or if an intermediate stage
     * produces new results.
     */
    private final @Nullable KeptResults kept;

    private final boolean inBroadcast;
    private final StagePlace place;

    private DiscardScope(
            ResultTracker tracker,
            DiscardHandler under,
            NestingLevel level,
            @Nullable KeptResults kept,
            boolean inBroadcast,
            StagePlace place) {
        this.tracker = tracker;
        this.under = under;
        this.level = level;
        this.kept = kept;
        this.inBroadcast = inBroadcast;
        this.place = place;
    }

    /** Returns the scope of a top-level pipeline, whose policy has the handler {@code under}. */
    public static DiscardScope of(ResultTracker tracker, DiscardHandler under) {
        return new DiscardScope(tracker, under, new NestingLevel(null), null, false, StagePlace.LAST);
    }

    // Called while the stages are being opened

    /** Returns the scope for a group, or for an inner pipeline returned by a user function. */
    public DiscardScope nested() {
        return new DiscardScope(tracker, under, new NestingLevel(level), kept, inBroadcast, place);
    }

    /** Returns the scope of the branches of a {@code broadcast}. */
    public DiscardScope inBroadcast() {
        return new DiscardScope(tracker, under, level, kept, true, place);
    }

    /** Creates the set in which a {@code distinct} stage records the results that it keeps. */
    public KeptResults newKeptResults() {
        return new KeptResults(tracker, level, kept);
    }

    /** Returns the scope for the input of a {@code distinct} stage, given the set of results that the stage keeps. */
    public DiscardScope upstreamOf(KeptResults distinct) {
        return new DiscardScope(tracker, under, level, distinct, inBroadcast, place);
    }

    /**
     * Returns the scope for the input of a stage that may produce new results. The IDs that such a stage produces are unrelated to its
     * input IDs, so a downstream {@code distinct} does not apply to the input.
     */
    public DiscardScope upstreamOfProducer(DiscardHandler ofProducer) {
        return new DiscardScope(tracker, under, level, null, inBroadcast, place.ofInput(ofProducer));
    }

    /** Returns the scope for the input of a stage that distributes its elements to groups or branches. */
    public DiscardScope upstreamOfSplit() {
        return new DiscardScope(tracker, under, level, kept, inBroadcast, place.ofInput(DiscardHandler.NONE));
    }

    /** Returns the scope for the inner pipelines, groups or branches of a stage whose input has the scope {@code input}. */
    public DiscardScope fedBy(DiscardScope input) {
        return new DiscardScope(tracker, under, level, kept, inBroadcast, place.fedBy(input.place));
    }

    /** Registers the handler of a parallel stage. */
    public void addStage(DiscardHandler own) {
        level.add(own);
    }

    // Called once the stages are running

    /**
     * Returns the result owner for a parallel stage whose policy has the handler {@code own}, or null if no handler applies. The actions
     * run with the stage's {@code state}.
     */
    public @Nullable ResultOwner ownerFor(DiscardHandler own, CapturedState state, long window) {
        DiscardHandler outer = level.outerReleases();
        boolean closes = level.releases().closes() || outer.closes();
        DiscardHandler direct = own.releases().and(under);
        DiscardHandler ofOuter = outer.except(ResultIds::isId);
        DiscardHandler requested = direct.and(ofOuter.withoutClosing());
        DiscardHandler releases = direct.and(ofOuter).and(closes ? DiscardHandler.CLOSING : DiscardHandler.NONE);
        DiscardHandler all = own.and(releases);
        return all == DiscardHandler.NONE
                ? null
                : new ResultOwner(tracker, own, all.with(state), releases.with(state), requested, kept, inBroadcast, place, window);
    }

    /** Called when this scope's group is evicted, so that the results kept by its {@code distinct} stages can be forgotten. */
    public void evict() {
        level.evict();
    }
}
