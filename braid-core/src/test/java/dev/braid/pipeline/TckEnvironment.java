package dev.braid.pipeline;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.TestEnvironment;

/** Configures the Reactive Streams TCK to wait up to two minutes for an expected signal, and 100 ms for a forbidden signal. */
final class TckEnvironment extends TestEnvironment {

    TckEnvironment() {
        super(/* defaultTimeoutMillis= */ 120_000, /* defaultNoSignalsTimeoutMillis= */ 100, /* defaultPollTimeoutMillis= */ 0);
    }

    @Override
    public <T> ManualSubscriber<T> newManualSubscriber(Publisher<T> publisher, long timeoutMillis) throws InterruptedException {
        var subscriber = new ErrorAwaitingSubscriber<T>(this);
        subscribe(publisher, subscriber, timeoutMillis);
        return subscriber;
    }

    /** Works around a bug in TCK 1.0.4, whose {@code expectError} gives up after its first poll, whatever the timeout. */
    private static final class ErrorAwaitingSubscriber<T> extends ManualSubscriberWithSubscriptionSupport<T> {

        private final CountDownLatch failed = new CountDownLatch(1);

        ErrorAwaitingSubscriber(TestEnvironment environment) {
            super(environment);
        }

        @Override
        public void onError(Throwable cause) {
            super.onError(cause);
            failed.countDown();
        }

        @Override
        public <E extends Throwable> E expectError(Class<E> expected, long totalTimeoutMillis, long pollTimeoutMillis, String errorMsg)
                throws Exception {
            failed.await(totalTimeoutMillis, TimeUnit.MILLISECONDS);
            return super.expectError(expected, totalTimeoutMillis, pollTimeoutMillis, errorMsg);
        }
    }
}
