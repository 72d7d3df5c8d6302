package dev.braid.pipeline;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.testng.Assert.ThrowingRunnable;

/** Creates the subscribers and publishers that the Reactive Streams test kit checks. */
final class TckFixtures {

    private TckFixtures() {}

    /**
     * Starts a pipeline on a new thread and returns the subscriber through which the pipeline reads its input. The pipeline runs until the
     * publisher sends a terminal signal or the thread is interrupted.
     */
    static <T> SubscribedPipeline<T> subscribePipeline() {
        var subscriber = new CompletableFuture<Flow.Subscriber<? super T>>();
        Flow.Publisher<T> publisher = subscriber::complete;
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                Pipeline.from(publisher).forEach(_ -> {});
            } catch (Exception e) {
                subscriber.completeExceptionally(e); // expected, because most TCK tests make the pipeline throw
            }
        });
        @SuppressWarnings("unchecked")
        var found = (Flow.Subscriber<T>) subscriber.join();
        return new SubscribedPipeline<>(found, thread);
    }

    /** Returns a publisher that fails, because its source has already been read. */
    static <T> Flow.Publisher<T> failedPublisher() {
        Pipeline<T> used = Pipeline.from(Collections.<T>emptyIterator());
        try {
            used.count();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return used.publisher();
    }

    /**
     * Runs the TCK's check that a publisher drops its reference to a subscriber, with up to five attempts. The TCK allows only 100 ms for
     * the reference to be cleared, which may not be enough on a busy machine. A publisher that really retains the reference fails every
     * attempt.
     */
    static void checkDroppedReference(ThrowingRunnable check) throws Throwable {
        for (int attempt = 1; ; attempt++) {
            try {
                check.run();
                return;
            } catch (AssertionError e) {
                if (attempt == 5) {
                    throw e;
                }
            }
        }
    }

    /** A running pipeline, with its subscriber and its thread. */
    record SubscribedPipeline<T>(Flow.Subscriber<T> subscriber, Thread thread) {}
}
