package dev.braid.pipeline.internal.graph;

import dev.braid.internal.stream.CallerRun;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a signal, or an exception from upstream, while a stage still has elements to deliver that came before it. A stage that
 * collects elements, such as a batch, pulls through this.
 */
public final class DeferredSignal {

    /** The signal or exception that is held back. */
    private @Nullable Object deferred;

    /**
     * Returns the next element; null if {@code pull} returns null, or if a signal or an exception came and is held back here.
     *
     * @param pull returns the next element, a signal, or null for none at this time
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

    /** Whether something is held back. */
    public boolean isWaiting() {
        return deferred != null;
    }

    /** Whether a failed element is held back, rather than the end or an exception. */
    public boolean isFailedElement() {
        return deferred != null && Signal.isFailed(deferred);
    }

    /** Hands over an exception that will not be thrown any more, so that it is suppressed in the one that ended the pipeline. */
    public void close(PipelineCloser closing) {
        if (deferred instanceof Throwable thrown) {
            deferred = null;
            closing.addSecondary(thrown);
        }
        closing.release(deferred);
    }

    /** Returns the signal, or throws the exception, that was held back. */
    public Object release() throws Exception {
        Object released = deferred;
        assert released != null;
        deferred = null;
        return released instanceof Throwable thrown ? StageFailures.<Object>rethrow(thrown) : released;
    }
}
