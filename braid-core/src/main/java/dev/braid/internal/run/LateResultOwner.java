package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/**
 * Disposes of the {@linkplain LateCheck rejected} late results of one call or parallel stage. Another task may return the same object or
 * an equal ID, so only the owner of all results can tell whether a late one must be discarded. Task threads call these methods
 * concurrently.
 */
public interface LateResultOwner {

    /** Called when a task returns {@code result} in time. */
    default void onReturned(@Nullable Object result) {}

    /** Discards a late result when the call or stage finishes. */
    void hold(Object task, Object late);

    /** Discards a late result now if possible, because later attempts or tasks may need the resource that it holds. */
    void discard(Object task, Object late);
}
