package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * The result that a collector or a pipeline's sink is building. If it fills the heap, any thread can drop it. The building thread cannot be
 * asked to drop it, because it takes memory to cancel and wake that thread.
 */
public final class PartialResult<S extends @Nullable Object> implements AutoCloseable {

    /** Cleared by the building thread when it is done, or by any thread after it has set {@link #error}. */
    private volatile @Nullable S value;

    /** Why the value was dropped; null if it was not. */
    private volatile @Nullable OutOfMemoryError error;

    public PartialResult(S value) {
        this.value = value;
    }

    /** Returns the value, which the caller must not hold on to while it waits. Throws the error if the value was dropped. */
    @SuppressWarnings("NullAway") // null only if S allows it
    public S get() {
        S known = value;
        if (known == null && error != null) {
            throw error;
        }
        return known;
    }

    /** Drops the value because the heap is full. Does not allocate. */
    public void drop(OutOfMemoryError full) {
        error = full;
        value = null;
    }

    @Override
    public void close() {
        value = null;
    }
}
