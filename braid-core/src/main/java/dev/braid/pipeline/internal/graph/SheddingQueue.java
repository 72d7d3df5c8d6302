package dev.braid.pipeline.internal.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A bounded single-writer, single-reader queue that drops elements when it is full. A {@link Signal} is never dropped, so that no failure
 * goes unnoticed. Rather than drop a signal, the writer waits for free space.
 */
public final class SheddingQueue {

    private final int capacity;
    private final Shed shed;
    private final Gate reader;
    private final Gate writer = new Gate();
    private final HeldElements held = new HeldElements();

    // Guarded by this.
    private final Deque<Object> elements = new ArrayDeque<>();

    /** Which element is dropped when the queue is full. */
    public enum Shed {

        /** The element that has been in the queue the longest. */
        OLDEST,

        /** The element that is being added. */
        NEWEST
    }

    /** Creates an empty queue whose reader waits at the gate {@code reader}. */
    public SheddingQueue(int capacity, Shed shed, Gate reader) {
        this.capacity = capacity;
        this.shed = shed;
        this.reader = reader;
    }

    /**
     * Adds an element. Called by the writer.
     *
     * @param segment the segment that writes
     * @return the element that was dropped, which may be {@code element} itself; null if nothing was dropped
     */
    public @Nullable Object put(Object element, Segment segment) throws InterruptedException {
        held.add(element);
        while (true) {
            if (tryPut(element)) {
                reader.wake();
                return null;
            }
            if (!(element instanceof Signal)) {
                if (shed == Shed.NEWEST) {
                    return element;
                }
                Object dropped = shedOldest();
                if (dropped != null) {
                    putIntoFreedRoom(element);
                    return dropped;
                }
            }
            segment.beforeWaiting();
            writer.awaitOrCancel(() -> size() < capacity);
        }
    }

    private void putIntoFreedRoom(Object element) {
        synchronized (this) {
            elements.add(element); // the slot is still free, because there is only one writer
        }
        reader.wake();
    }

    private synchronized boolean tryPut(Object element) {
        return elements.size() < capacity && elements.add(element);
    }

    private synchronized @Nullable Object shedOldest() {
        for (Iterator<Object> each = elements.iterator(); each.hasNext(); ) {
            Object oldest = each.next();
            if (!(oldest instanceof Signal)) {
                each.remove();
                return oldest;
            }
        }
        return null;
    }

    /** Takes the next element; returns null if the queue is empty. Called by the reader. */
    public @Nullable Object poll() {
        Object element;
        synchronized (this) {
            element = elements.poll();
        }
        writer.wake();
        held.remove(element);
        return element;
    }

    /** Releases the elements. Called when the reader and the writer have stopped. */
    public void close(PipelineCloser closing) {
        held.close(closing);
    }

    /** Returns how many elements the queue holds. */
    public synchronized int size() {
        return elements.size();
    }
}
