package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import org.jspecify.annotations.Nullable;

/**
 * The discard handlers that are in effect where a stage is opened. A result goes to the first of these that has an action for it:
 *
 * <ol>
 * <li>the handler of the stage that produced it,
 * <li>the handler of {@code under},
 * <li>the handlers of the stages in enclosing pipelines, unless the result is an ID, which may belong to another table,
 * <li>{@code closingDiscarded()}, if any stage of this pipeline or an enclosing one has it.
 * </ol>
 */
public final class DiscardScope {

    private final ResultTracker tracker;
    private final DiscardHandler under;
    private final NestingLevel level;

    /** What the nearest {@code distinct} downstream has kept; null if there is no such stage. */
    private final @Nullable KeptResults kept;

    /** The stages that are opened together: the top-level pipeline, or one that a function has returned. */
    private static final class NestingLevel {

        private final @Nullable NestingLevel outer;

        /** The combined handlers of its parallel stages. Written while they are opened, and read only once they run. */
        private DiscardHandler handlers = DiscardHandler.NONE;

        private NestingLevel(@Nullable NestingLevel outer) {
            this.outer = outer;
        }
    }

    private DiscardScope(ResultTracker tracker, DiscardHandler under, NestingLevel level, @Nullable KeptResults kept) {
        this.tracker = tracker;
        this.under = under;
        this.level = level;
        this.kept = kept;
    }

    /** Returns the scope of a top-level pipeline, whose policy has the handler {@code under}. */
    public static DiscardScope of(ResultTracker tracker, DiscardHandler under) {
        return new DiscardScope(tracker, under, new NestingLevel(null), null);
    }

    // While stages are opened

    /** Returns the scope of a pipeline that a function of this one has returned. */
    public DiscardScope nested() {
        return new DiscardScope(tracker, under, new NestingLevel(level), kept);
    }

    /** Creates the memory of a {@code distinct} stage. */
    public KeptResults newKeptResults() {
        return new KeptResults(tracker, kept);
    }

    /** Returns the scope upstream of the {@code distinct} stage that has this memory. */
    public DiscardScope upstreamOf(KeptResults distinct) {
        return new DiscardScope(tracker, under, level, distinct);
    }

    /** Registers the handler of a parallel stage. */
    public void addStage(DiscardHandler own) {
        level.handlers = level.handlers.and(own);
    }

    // Once they run

    /** Returns the owner of the results of a parallel stage whose policy has the handler {@code own}. */
    public ResultOwner ownerFor(DiscardHandler own) {
        DiscardHandler outer = handlersFrom(level.outer);
        DiscardHandler closing = under.closes() || level.handlers.closes() || outer.closes() ? DiscardHandler.CLOSING : DiscardHandler.NONE;
        return new ResultOwner(tracker, own, own.and(under).and(outer.except(ResultIds::isId)).and(closing), closing, kept);
    }

    /** Returns an owner without handlers, for the intermediate values of a parallel reduction. */
    public ResultOwner noOwner() {
        return new ResultOwner(tracker, DiscardHandler.NONE, DiscardHandler.NONE, DiscardHandler.NONE, null);
    }

    /** Returns a handler that has an action for every result that a stage in this scope may have one for. */
    public DiscardHandler allHandlers() {
        return under.and(handlersFrom(level));
    }

    public ResultTracker tracker() {
        return tracker;
    }

    private static DiscardHandler handlersFrom(@Nullable NestingLevel innermost) {
        DiscardHandler all = DiscardHandler.NONE;
        for (NestingLevel each = innermost; each != null; each = each.outer) {
            all = all.and(each.handlers);
        }
        return all;
    }
}
