package dev.braid.pipeline.internal.graph;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The failures to close the user's resources in one run. Thread-safe.
 *
 * <p>A stage that reads ahead closes its input as soon as that is exhausted, and a failure then waits behind the buffered elements. A sink
 * that stops early never reads it. That is right for a failed element, but a failed close may have lost data, so the run still throws it.
 */
public final class CloseFailures {

    private final Queue<Throwable> unhandled = new ConcurrentLinkedQueue<>();

    /** Returns an action that calls {@code close}, and records its exception before it rethrows it. */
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

    /** Called when {@code thrown} has become a failed element. It then no longer fails the run, and neither does what it suppresses. */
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
