package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.ContextNode;
import org.jspecify.annotations.Nullable;

/**
 * A pipeline stage that has been opened for one run. It returns its elements one at a time, on demand.
 *
 * <p>Only one thread pulls at a time. The pulling thread may change between elements, and each thread sees the writes of its predecessor.
 * Nothing is started, opened or called before the first call to {@link #next()}. A {@code Pull} terminates when it throws an exception. A
 * downstream stage that still holds elements delivers them first, and then rethrows the exception.
 */
public abstract class Pull implements StageCounters {

    /** Written by the pulling thread; read racily by monitoring threads. */
    private long emitted;

    /** Written by the pulling thread; read racily by monitoring threads. */
    private long dropped;

    /**
     * Returns the next element or a {@link Signal}, waiting if necessary. Must not be called after it has returned the end signal.
     *
     * @throws Exception the failure that ended the stream
     */
    public abstract Object next() throws Exception;

    /**
     * Pushes the remaining elements to {@code to}, until the input is exhausted or {@code to} returns false. This is faster than calling
     * {@link #next()} for each element, because the JIT compiler can fuse all stages into one loop. Exceptions from the stream or from
     * {@code to} propagate unchanged.
     */
    public void pushTo(Downstream to) throws Exception {
        for (Object next = next(); next != Signal.END && to.push(next); next = next()) {}
    }

    /** Returns true only if {@link #next()} would return the end signal without calling user code. Called by the pulling thread. */
    public boolean isExhausted() {
        return false;
    }

    /**
     * If the only source is a {@code using}, opens its resource in {@code context} without reading from it. A failure is thrown by the next
     * call to {@link #next()}, and also by this method if the caller has been interrupted.
     */
    public void openResource(ContextNode context) {}

    /** Stops reading ahead for the next stage. Removes and returns an element that was read for that stage, or returns null. */
    public @Nullable Object takePrefetched() {
        return null;
    }

    /** Removes and returns the batch that this stage was filling when the next stage was cancelled, or returns null. */
    public @Nullable Object takePartialBatch() {
        return null;
    }

    /** Releases everything held by this stage and its upstream stages. Called after pulling has stopped for good. Idempotent. */
    public abstract void close(PipelineCloser closing);

    /** Counts {@code element} as emitted, and returns it. */
    protected final <T> T emit(T element) {
        emitted++;
        return element;
    }

    /** Returns {@code next}, counting it as an emitted element unless it is a {@link Signal}. */
    protected final Object forward(Object next) {
        return next instanceof Signal ? next : emit(next);
    }

    @Override
    public long emitted() {
        return emitted;
    }

    /** Counts an element that the stage has dropped. */
    protected final void countDropped() {
        dropped++;
    }

    @Override
    public long dropped() {
        return dropped;
    }
}
