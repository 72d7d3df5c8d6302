package dev.braid.pipeline.internal.graph;

import java.util.concurrent.atomic.AtomicBoolean;

/** Rejects the second use of an input that can be read only once. */
public final class SingleUseGuard {

    private final AtomicBoolean used = new AtomicBoolean();

    /** Marks the input as used, and returns whether this is its first use. */
    public boolean isFirstUse() {
        return used.compareAndSet(false, true);
    }

    /** Marks the input as used, or throws if it has already been used. The exception message refers to the input as {@code what}. */
    public void use(String method, String what) {
        if (!isFirstUse()) {
            throw new IllegalStateException("Pipeline." + method + "(" + what + "): the pipeline has already run, and its " + what
                    + " can be read only once; create a new pipeline, or use a collection as the source");
        }
    }

    /** Like {@link #use}, but for an input that {@code method} passes to a user function. The message ends with {@code advice}. */
    public void useIn(String method, String advice) {
        if (!isFirstUse()) {
            throw new IllegalStateException(method + ": its input can be read only once; " + advice);
        }
    }
}
