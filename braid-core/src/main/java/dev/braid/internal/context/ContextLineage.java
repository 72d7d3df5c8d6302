package dev.braid.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * Records how a context is nested without referencing any context. An exception that is cached for hours can therefore identify its
 * originating call without retaining a run.
 */
final class ContextLineage {

    private final @Nullable ContextLineage outer;

    ContextLineage(@Nullable ContextLineage outer) {
        this.outer = outer;
    }

    /** Returns whether this context is {@code other} or is nested in it. */
    boolean isWithin(ContextLineage other) {
        ContextLineage next = this;
        while (next != null && next != other) {
            next = next.outer;
        }
        return next != null;
    }
}
