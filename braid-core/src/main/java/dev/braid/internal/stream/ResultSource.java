package dev.braid.internal.stream;

import org.jspecify.annotations.Nullable;

/** Supplies a run's results to a reader outside the run. Used by one thread at a time. */
@FunctionalInterface
public interface ResultSource {

    /** Returned by {@link #take} after the last result. */
    Object END = new Object();

    /** Waits for the next result and returns it, or {@link #END} if there are no more results. */
    @Nullable Object take() throws InterruptedException;
}
