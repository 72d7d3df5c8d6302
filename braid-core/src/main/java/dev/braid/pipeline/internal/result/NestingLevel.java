package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import org.jspecify.annotations.Nullable;

/** The stages that are opened together: the top-level pipeline, or one that a function has returned. */
final class NestingLevel {

    private final @Nullable NestingLevel outer;

    /** The combined handlers of its parallel stages. Written while they are opened, and read only once they run. */
    private DiscardHandler handlers = DiscardHandler.NONE;

    /** Whether this is a group that gets no more elements; written by the task that evicts it. */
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
