package dev.braid.pipeline.internal.graph;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.IntrusiveList;
import org.jspecify.annotations.Nullable;

/**
 * Records the tracked elements in a buffer shared between threads, so that the elements can be released when the buffer is closed. An
 * element that is released earlier removes itself from this collection. Untracked elements are ignored and cost only a type check.
 */
public final class HeldElements {

    @GuardedBy("this")
    private final IntrusiveList<TrackedElement> elements = new IntrusiveList<>();

    @GuardedBy("this")
    private boolean closed;

    /** Called before an element enters the buffer. Releases the element immediately if the buffer has been closed. */
    public void add(Object element) {
        TrackedElement tracked = Ownership.trackedIn(element);
        if (tracked != null && tracked.holder() != this && !tryAdd(tracked)) {
            tracked.release();
        }
    }

    private synchronized boolean tryAdd(TrackedElement tracked) {
        if (!closed) {
            tracked.setHolder(this);
            elements.add(tracked);
        }
        return !closed;
    }

    /** Called when the reader takes an element from the buffer. */
    public void remove(@Nullable Object element) {
        TrackedElement tracked = Ownership.trackedIn(element);
        if (tracked != null) {
            synchronized (this) {
                if (elements.remove(tracked)) {
                    tracked.setHolder(null);
                }
            }
        }
    }

    /** Releases the elements. Called when nothing will be taken from the buffer anymore, although a writer may still be running. */
    public void close(PipelineCloser closing) {
        for (TrackedElement tracked = closeAndPoll(); tracked != null; tracked = closeAndPoll()) {
            closing.release(tracked);
        }
    }

    private synchronized @Nullable TrackedElement closeAndPoll() {
        closed = true;
        return elements.poll();
    }
}
