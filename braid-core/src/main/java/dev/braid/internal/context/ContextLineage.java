package dev.braid.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * The place of a context among those around it, without a reference to any of them. An exception that is cached for hours can therefore
 * remember the call that it came from, and keep no run in memory.
 */
final class ContextLineage {

    private final @Nullable ContextLineage outer;

    ContextLineage(@Nullable ContextLineage outer) {
        this.outer = outer;
    }

    /** Returns whether this context is {@code other}, or inside of it. */
    boolean isWithin(ContextLineage other) {
        ContextLineage next = this;
        while (next != null && next != other) {
            next = next.outer;
        }
        return next != null;
    }
}
