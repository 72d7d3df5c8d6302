package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import org.jspecify.annotations.Nullable;

/** A set of stages that are opened together: either the top-level pipeline or an inner pipeline returned by a user function. */
final class NestingLevel {

    private final @Nullable NestingLevel outer;

    /**
     * The combined discard handlers of this level's parallel stages. Written while the stages are being opened, and not read until they are
     * running.
     */
    private DiscardHandler handlers = DiscardHandler.NONE;

    /** Whether this level is a group that has been evicted and receives no more elements. Written by the evicting task. */
    private volatile boolean evicted;

    NestingLevel(@Nullable NestingLevel outer) {
        this.outer = outer;
    }

    void add(DiscardHandler ofStage) {
        handlers = handlers.and(ofStage);
    }

    DiscardHandler handlers() {
        return handlers;
    }

    /** Returns the combined handlers of the enclosing pipelines, innermost first. */
    DiscardHandler outerHandlers() {
        DiscardHandler all = DiscardHandler.NONE;
        for (NestingLevel each = outer; each != null; each = each.outer) {
            all = all.and(each.handlers);
        }
        return all;
    }

    void evict() {
        evicted = true;
    }

    /** Returns whether this level or an enclosing one is an evicted group. */
    boolean isEvicted() {
        NestingLevel each = this;
        while (each != null && !each.evicted) {
            each = each.outer;
        }
        return each != null;
    }
}
