package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * The result that a collector or a pipeline's sink is building. Any thread can drop a result that fills the heap. That cannot be left to
 * the building thread, because cancelling and waking that thread takes memory.
 */
public final class PartialResult<S extends @Nullable Object> implements AutoCloseable {

    /** Cleared by the building thread when that thread is done. Any thread may also clear this field after setting {@link #error}. */
    private volatile @Nullable S value;

    /** Why the value was dropped; null if it was not. */
    private volatile @Nullable OutOfMemoryError error;

    public PartialResult(S value) {
        this.value = value;
    }

    /**
     * Returns the value, or throws the {@link OutOfMemoryError} if the value was dropped. The caller must not retain the value while
     * blocked.
     */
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
