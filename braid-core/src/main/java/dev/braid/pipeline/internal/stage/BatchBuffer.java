package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.DeferredSignal;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.TrackedElement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates elements for the next batch, up to the batch size. An element that exceeds the maximum weight forms a batch by itself. A
 * signal or exception that follows the accumulated elements is deferred until their batch has been emitted.
 */
final class BatchBuffer {

    private final BatchSize size;
    private final ElementFailures failures;
    private final DeferredSignal deferred = new DeferredSignal();
    private List<Object> elements = new ArrayList<>();

    /** Whether any of the {@link #elements} is tracked. */
    private boolean hasTracked;

    /**
     * The most recently pulled element, until it is added to a batch. An element that is too heavy for the current batch stays here for the
     * next batch.
     */
    private @Nullable Object pulled;

    /** The weight of {@link #pulled}. */
    private long weight;

    BatchBuffer(BatchSize size, ElementFailures failures) {
        this.size = size;
        this.failures = failures;
    }

    /**
     * Pulls the first element of the next batch, unless it has already been pulled or the input has ended.
     *
     * @throws Exception if the calling code is cancelled
     */
    void pullFirst(Callable<Object> pull) throws Exception {
        peek(() -> weigh(pull.call()));
    }

    /**
     * Pulls elements until the batch is full or {@code pull} returns null, and returns the batch. If the batch is empty, returns the
     * deferred signal or throws the deferred exception instead.
     */
    Object next(Callable<? extends @Nullable Object> pull) throws Exception {
        Callable<@Nullable Object> weighing = () -> weigh(pull.call());
        long room = size.maxWeight();
        while (room > 0 && elements.size() < size.maxCount()) {
            Object next = peek(weighing);
            if (next == null || (weight > room && !elements.isEmpty())) {
                break;
            }
            elements.add(next);
            hasTracked |= next instanceof TrackedElement;
            pulled = null;
            room -= weight;
        }
        return elements.isEmpty() ? deferred.release() : release();
    }

    /** Returns the next element to add to a batch, pulling it if necessary, or null if there is none. */
    private @Nullable Object peek(Callable<? extends @Nullable Object> weighing) throws Exception {
        if (pulled == null && !deferred.isPending()) {
            pulled = deferred.next(weighing);
        }
        return pulled;
    }

    private @Nullable Object weigh(@Nullable Object next) throws Exception {
        if (next == null || next instanceof Signal) {
            return next;
        }
        try {
            weight = size.weigh(Ownership.valueOf(next));
            return next;
        } catch (Throwable t) {
            return failures.toSignal(t, next);
        }
    }

    /** Removes and returns the batch so far, or returns null if it is empty. */
    @Nullable Object takePartial() {
        return elements.isEmpty() ? null : release();
    }

    private Object release() {
        Object batch = hasTracked ? Ownership.shareInList(elements) : Collections.unmodifiableList(elements);
        if (hasTracked) {
            elements.forEach(Ownership::release);
            hasTracked = false;
        }
        elements = new ArrayList<>();
        return batch;
    }

    /** Returns the number of buffered elements. */
    int waiting() {
        return elements.size() + (pulled == null ? 0 : 1);
    }

    /** Passes the buffered elements and any deferred exception to {@code closing}. */
    void close(PipelineCloser closing) {
        elements.forEach(closing::release);
        closing.release(pulled);
        deferred.close(closing);
    }
}
