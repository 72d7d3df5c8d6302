package dev.braid.pipeline.internal.graph;

/**
 * A stage of a pipeline, opened for one run: returns its elements one by one, on request.
 *
 * <p>One thread at a time pulls from it. That thread may change between elements, and each sees the writes of the one before. Nothing is
 * started, opened or called before the first {@link #next()}. A pull that has thrown has ended. A stage downstream that still holds
 * elements delivers these first, and rethrows then.
 */
public abstract class Pull implements StageCounters {

    /** Written by the pulling thread; read racily by threads that watch the run. */
    private long emitted;

    /** Written by the pulling thread; read racily by threads that watch the run. */
    private long dropped;

    /**
     * Returns the next element or a {@link Signal}; waits for it as long as necessary. Must not be called after the end.
     *
     * @throws Exception the failure that ended the stream
     */
    public abstract Object next() throws Exception;

    /**
     * Pushes all that {@link #next()} would return to {@code to}, until the end or until {@code to} wants no more. Faster than a call of
     * {@code next()} for each element, because the compiler can make one loop of all stages. Throws the failure of the stream, or of
     * {@code to}, unchanged.
     */
    public void pushTo(Downstream to) throws Exception {
        for (Object next = next(); next != Signal.END && to.push(next); next = next()) {}
    }

    /** Returns true only if {@link #next()} would return the end without calling user code. Called by the thread that pulls. */
    public boolean isExhausted() {
        return false;
    }

    /** Releases all that this stage and those upstream hold. Called when no thread pulls any more, or ever will. Idempotent. */
    public abstract void close(PipelineCloser closing);

    /** Counts an element that the stage is about to return, and returns it. */
    protected final <T> T emit(T element) {
        emitted++;
        return element;
    }

    /** Returns what came from upstream; counts it if it is an element and no {@link Signal}. */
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
