package dev.braid.pipeline.internal.sink;

import dev.braid.internal.host.BraidLog;
import dev.braid.pipeline.internal.graph.ShieldedBlock;
import java.lang.System.Logger.Level;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Sends the terminal signal to a subscriber. The signal must arrive even when the heap is full, so this object is created along with the
 * subscription and allocates nothing later. A subscriber must receive {@code onSubscribe} before the terminal signal. If the subscriber has
 * no subscription yet, this object serves as an empty subscription.
 */
final class TerminalSignalSender implements Callable<@Nullable Object>, Flow.Subscription {

    private final Flow.Subscriber<?> subscriber;
    private @Nullable Throwable failure;

    /** Whether the subscriber has a subscription. */
    private boolean subscribed;

    /** Whether the subscriber has cancelled the empty subscription, and so wants no signal; written by the subscriber. */
    private volatile boolean cancelled;

    TerminalSignalSender(Flow.Subscriber<?> subscriber) {
        this.subscriber = subscriber;
    }

    /** Records that the subscriber is about to receive its subscription. This call must happen-before the call to {@link #send}. */
    void markSubscribed() {
        subscribed = true;
    }

    /**
     * Sends {@code onComplete}, or {@code onError} if there is a failure. Runs in a shield, because the cancellation that stopped the
     * pipeline may still interrupt this thread.
     */
    void send(@Nullable Throwable failure) {
        this.failure = failure;
        try {
            ShieldedBlock.run(this);
        } catch (Throwable thrown) {
            logUndelivered(thrown);
        }
    }

    @Override
    public @Nullable Object call() {
        if (!subscribed) {
            subscriber.onSubscribe(this);
        }
        if (cancelled) {
            return null;
        }
        if (failure == null) {
            subscriber.onComplete();
        } else {
            subscriber.onError(failure);
        }
        return null;
    }

    @Override
    public void request(long n) {}

    @Override
    public void cancel() {
        cancelled = true;
    }

    /** Logs a failure that cannot be signaled to the subscriber. */
    static void logUndelivered(Throwable thrown) {
        BraidLog.log(Level.WARNING, "a failure could not be delivered to the pipeline's subscriber", thrown);
    }
}
