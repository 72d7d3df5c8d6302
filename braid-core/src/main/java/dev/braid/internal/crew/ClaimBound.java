package dev.braid.internal.crew;

/** Bounds how many tasks may be claimed by the room for their results. */
public interface ClaimBound {

    /**
     * Returns how many more tasks may be claimed once {@code claimed} have been. If 0, the code that makes room calls {@link
     * Crew#ensureWorkers()}.
     */
    long roomAfter(long claimed);

    /** Spins or yields briefly if there is no room and a reader is about to make some. Called by a thread before it claims. */
    void awaitRoom(Source tasks);

    /** Records how long the latest tasks of the calling thread took on average. */
    void recordTaskNanos(long nanos);

    /** Adapts the room to the recorded duration. Called only in runs that may claim batches. */
    void resize();
}
