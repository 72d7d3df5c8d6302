package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds a stream's latest element until that element is {@linkplain #flush flushed} or replaced. Used by {@code sample} and
 * {@code debounce}. Not thread-safe.
 *
 * <p>Failed elements are never dropped, and do not replace the held element. To preserve the order, they queue behind the held element, and
 * become ready when that element is flushed or replaced. If too many are waiting, the oldest overtakes the held element, because blocking
 * the source would make the held element stale.
 */
final class LatestElement {

    /** The failed elements and flushed elements that are ready to be emitted. */
    private final Queue<Object> ready = new ArrayDeque<>();

    private @Nullable Object held;

    /** The failed elements that arrived after {@link #held}. */
    private final Queue<Object> behind = new ArrayDeque<>();

    /**
     * Adds a regular or failed element. Returns the previously held element if it was replaced, and otherwise null. The caller must skip
     * the replaced element.
     */
    @Nullable Object add(Object next) {
        if (next instanceof Signal) {
            (held == null ? ready : behind).add(next);
            if (behind.size() > Lane.CAPACITY) {
                ready.add(behind.remove());
            }
            return null;
        }
        Object replaced = held;
        held = next;
        moveBehindToReady();
        return replaced;
    }

    /** Makes the held element ready, followed by the failed elements behind it. Returns whether an element was held. */
    boolean flush() {
        if (held == null) {
            return false;
        }
        ready.add(held);
        held = null;
        moveBehindToReady();
        return true;
    }

    private void moveBehindToReady() {
        while (!behind.isEmpty()) {
            ready.add(behind.remove());
        }
    }

    /** Takes the next ready element, whether regular or failed. Returns null if none is ready. */
    @Nullable Object poll() {
        return ready.poll();
    }

    boolean isHolding() {
        return held != null;
    }

    int readyCount() {
        return ready.size();
    }

    /** Releases all elements. Called once no more elements will be added. */
    void close(PipelineCloser closing) {
        flush();
        while (!ready.isEmpty()) {
            closing.release(ready.remove());
        }
    }
}
