package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the latest element of a stream until it is {@linkplain #flush flushed} or replaced, for {@code sample} and {@code debounce}.
 * Not thread-safe.
 *
 * <p>Failed elements are never dropped, and do not replace the held element. To preserve the order, they wait behind it, and become ready
 * when it is flushed or replaced. If too many are waiting, the oldest overtakes the held element, because blocking the source would make
 * that element stale.
 */
final class LatestElement {

    /** The failed and flushed elements that may be passed on. */
    private final Queue<Object> ready = new ArrayDeque<>();

    private @Nullable Object held;

    /** The failed elements that arrived after {@link #held}. */
    private final Queue<Object> behind = new ArrayDeque<>();

    /**
     * Adds a regular or failed element. Returns the previously held element if it was replaced, and otherwise null. The caller must release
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

    /** Takes the next element or failed element that is ready, or returns null. */
    @Nullable Object poll() {
        return ready.poll();
    }

    boolean isHolding() {
        return held != null;
    }

    int readyCount() {
        return ready.size();
    }

    /** Releases all elements. Called when no more are added. */
    void close(PipelineCloser closing) {
        flush();
        while (!ready.isEmpty()) {
            closing.release(ready.remove());
        }
    }
}
