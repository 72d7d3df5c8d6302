package dev.braid.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;

/** A subscriber that records the signals it receives and lets the test control demand. */
class RecordingSubscriber<T> implements Flow.Subscriber<T> {

    final CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();
    final CompletableFuture<String> end = new CompletableFuture<>();
    private final long initialRequest;
    private final List<T> elements = new ArrayList<>();

    /** Creates a subscriber that requests {@code initialRequest} elements on subscription, or makes no request if that number is 0. */
    RecordingSubscriber(long initialRequest) {
        this.initialRequest = initialRequest;
    }

    static <T> RecordingSubscriber<T> subscribeTo(Flow.Publisher<T> publisher, long initialRequest) {
        RecordingSubscriber<T> subscriber = new RecordingSubscriber<>(initialRequest);
        publisher.subscribe(subscriber);
        return subscriber;
    }

    Flow.Subscription subscription() {
        return subscribed.join();
    }

    synchronized List<T> elements() {
        return List.copyOf(elements);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        if (initialRequest > 0) {
            subscription.request(initialRequest);
        }
        subscribed.complete(subscription);
    }

    @Override
    public void onNext(T element) {
        synchronized (this) {
            elements.add(element);
            notifyAll();
        }
    }

    /** Waits until {@code count} elements have arrived. */
    synchronized List<T> await(int count) throws InterruptedException {
        while (elements.size() < count) {
            wait();
        }
        return List.copyOf(elements);
    }

    @Override
    public void onError(Throwable thrown) {
        if (!end.completeExceptionally(thrown)) {
            throw new AssertionError("onError was called after a terminal signal", thrown);
        }
    }

    @Override
    public void onComplete() {
        if (!end.complete("complete")) {
            throw new AssertionError("onComplete was called after a terminal signal");
        }
    }

    /** Waits for {@code onError} and returns its exception. */
    Throwable failure() {
        return end.handle((_, thrown) -> thrown).join();
    }

    /** Counts down {@code started}, blocks until the thread is interrupted, and then counts down {@code ended}. */
    static void blockUntilInterrupted(CountDownLatch started, CountDownLatch ended) throws InterruptedException {
        started.countDown();
        try {
            new CountDownLatch(1).await();
        } finally {
            ended.countDown();
        }
    }
}
