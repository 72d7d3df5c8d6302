package dev.braid.pipeline.internal.graph;

import dev.braid.internal.stream.CallerRun;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Defers a signal or an upstream exception until a stage has delivered the preceding elements. Stages that accumulate elements, such
 * as {@code batch}, pull their input through this class.
 */
public final class DeferredSignal {

    /** The deferred signal or exception, if any. */
    private @Nullable Object deferred;

    /**
     * Returns the next element, or null if there is none. If {@code pull} returns a signal or throws an exception, defers that signal or
     * exception and returns null.
     *
     * @param pull returns the next element, a signal, or null if nothing is available yet
     * @throws Exception if the calling code is cancelled
     */
    public @Nullable Object next(Callable<? extends @Nullable Object> pull) throws Exception {
        Object next;
        try {
            next = pull.call();
        } catch (Throwable t) {
            if (CallerRun.isCancelledAfter(t)) {
                throw t;
            }
            deferred = t;
            return null;
        }
        if (next instanceof Signal) {
            deferred = next;
            return null;
        }
        return next;
    }

    /** Returns whether a signal or an exception has been deferred. */
    public boolean isPending() {
        return deferred != null;
    }

    /** Returns whether the deferred item is a failed element, as opposed to the end signal or an exception. */
    public boolean isFailedElement() {
        return deferred != null && Signal.isFailed(deferred);
    }

    /**
     * Passes the deferred item to {@code closing}. A deferred exception will no longer be thrown, so it is added as a suppressed exception
     * to the failure that terminated the pipeline.
     */
    public void close(PipelineCloser closing) {
        if (deferred instanceof Throwable thrown) {
            deferred = null;
            closing.addSecondary(thrown);
        }
        closing.release(deferred);
    }

    /** Returns the deferred signal or throws the deferred exception. */
    public Object release() throws Exception {
        Object released = deferred;
        assert released != null;
        deferred = null;
        return released instanceof Throwable thrown ? StageFailures.<Object>rethrow(thrown) : released;
    }
}
