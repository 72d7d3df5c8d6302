package dev.braid.internal.crew;

/** Limits how many tasks may be claimed, based on the buffer space that is left for their results. */
public interface ClaimBound {

    /**
     * Returns how many more tasks may be claimed, given that {@code claimed} tasks have been claimed so far. If the result is 0, the code
     * that later frees space calls {@link Crew#ensureWorkers()}.
     */
    long roomAfter(long claimed);

    /** Spins or yields briefly if the buffer is full and a reader is about to free space. Called by a thread before it claims a task. */
    void awaitRoom(Source tasks);

    /** Records the average duration of the calling thread's most recent tasks. */
    void recordTaskNanos(long nanos);

    /** Adapts the capacity to the recorded task duration. Called only in runs that may claim batches. */
    void resize();
}
