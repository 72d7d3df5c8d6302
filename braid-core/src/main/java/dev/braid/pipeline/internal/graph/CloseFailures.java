package dev.braid.pipeline.internal.graph;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Records the exceptions thrown while closing the user's resources in one run. Thread-safe.
 *
 * <p>A stage that reads ahead closes its input as soon as the input is exhausted. If closing fails, the exception is queued behind the
 * buffered elements, so a sink that stops early never sees the exception. That is acceptable for a failed element. However, a failure to
 * close may mean that data was lost, so the run must still throw the exception.
 */
public final class CloseFailures {

    private final Queue<Throwable> unhandled = new ConcurrentLinkedQueue<>();

    /** Returns an action that calls {@code close}, and records and rethrows any exception. */
    public Callable<?> recording(Callable<?> close) {
        return () -> {
            try {
                return close.call();
            } catch (Throwable thrown) {
                unhandled.add(thrown);
                throw thrown;
            }
        };
    }

    /**
     * Called when {@code thrown} has been converted to a failed element. Removes {@code thrown}, its cause and its suppressed exceptions
     * from the recorded failures, so that they no longer fail the run.
     */
    public void onHandled(Throwable thrown) {
        if (!unhandled.isEmpty()) {
            List<Throwable> suppressed = List.of(thrown.getSuppressed());
            unhandled.removeIf(failure -> failure == thrown || failure == thrown.getCause() || suppressed.contains(failure));
        }
    }

    /** Adds the recorded failures to {@code closing}. */
    public void copyTo(PipelineCloser closing) {
        unhandled.forEach(closing::addFailure);
    }
}
