package dev.braid.internal.crew;

import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A source of the elements of a collection or an iterator, as opposed to a queue of tasks that are forked or submitted one by one. */
public interface ElementSource extends Source {

    /** Limits claims to the buffer space that is left for results. If this method is used, it must be called before the first claim. */
    void boundBy(ClaimBound room);

    /** Makes {@code reader} perform each read of the user's iterator, if there is one. Must be called before the first claim. */
    default void readThrough(Function<Supplier<?>, ? extends @Nullable Object> reader) {}

    /**
     * Returns whether a claim may return several tasks. Such a claim must complete within microseconds, because other threads wait for
     * it.
     */
    boolean claimsBatches();
}
