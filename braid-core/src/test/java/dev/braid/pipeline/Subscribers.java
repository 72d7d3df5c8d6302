package dev.braid.pipeline;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.testng.Assert.ThrowingRunnable;

/** Creates the subscribers and publishers that the Reactive Streams test kit checks. */
final class Subscribers {

    private Subscribers() {}

    /**
     * Starts a pipeline in a thread of its own, which runs until the publisher ends it or the thread is interrupted, and returns its
     * subscriber.
     */
    static <T> SubscribedPipeline<T> subscribePipeline() {
        var subscriber = new CompletableFuture<Flow.Subscriber<? super T>>();
        Flow.Publisher<T> publisher = subscriber::complete;
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                Pipeline.from(publisher).forEach(_ -> {});
            } catch (Exception e) {
                subscriber.completeExceptionally(e); // most of these tests end like this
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
     * Runs the kit's check that a publisher drops its reference to a subscriber, up to five times until it passes. The kit gives the JVM
     * 100 ms to report that the reference is gone, and on a busy machine it may need longer. A publisher that keeps the reference fails
     * each time.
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
