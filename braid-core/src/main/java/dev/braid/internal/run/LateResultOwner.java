package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/**
 * Disposes of the results that the attempts of one call or parallel stage have lost, such as {@linkplain LateCheck rejected} late results.
 * Another task may return the same object or the same write, so only the owner of all results can tell whether a lost one must be
 * discarded. Task threads call these methods concurrently.
 */
public interface LateResultOwner {

    /** Returns the writes among the owner's results. */
    Writes writes();

    /** Called when a task returns {@code result} in time. */
    default void onReturned(Object task, @Nullable Object result) {}

    /** Discards a late result when the call or stage finishes. */
    void hold(Object task, Object late);

    /** Discards a late result now if possible, because later attempts or tasks may need the resource that it holds. */
    void discard(Object task, Object late);

    /** Like {@link #discard}, for an attempt that is about to be retried. */
    void discardBeforeRetry(Object task, Object late);
}
