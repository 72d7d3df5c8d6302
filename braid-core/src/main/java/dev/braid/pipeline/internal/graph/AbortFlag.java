package dev.braid.pipeline.internal.graph;

/**
 * Tells {@code flatMap} that the failure of its inner pipeline must end the run, although a later stage handles failed elements. The
 * exception itself cannot carry that mark, because {@code mapError} may replace it on the way.
 */
public final class AbortFlag {

    /** Set by the thread that is about to throw the failure, and cleared by {@code flatMap} before it opens the next inner pipeline. */
    private volatile boolean isSet;

    public boolean isSet() {
        return isSet;
    }

    void set() {
        isSet = true;
    }

    public void clear() {
        if (isSet) {
            isSet = false;
        }
    }
}
