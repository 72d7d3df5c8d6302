package dev.braid.pipeline.internal.sink;

import dev.braid.internal.host.BraidLog;
import dev.braid.pipeline.internal.graph.ShieldedBlock;
import java.lang.System.Logger.Level;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Sends a subscriber the terminal signal, which must arrive even when the heap is full: created with the subscription, it needs no memory
 * later. A subscriber must have a subscription before that signal; one that has none gets this object, an empty one.
 */
final class LastSignal implements Callable<@Nullable Object>, Flow.Subscription {

    private final Flow.Subscriber<?> subscriber;
    private @Nullable Throwable failure;

    /** Whether the subscriber has a subscription. */
    private boolean subscribed;

    /** Whether the subscriber has cancelled the empty subscription, and so wants no signal; written by the subscriber. */
    private volatile boolean cancelled;

    LastSignal(Flow.Subscriber<?> subscriber) {
        this.subscriber = subscriber;
    }

    /**
     * Records that the subscriber is about to receive its subscription. Called by the thread that sends the terminal signal, or before it.
     */
    void markSubscribed() {
        subscribed = true;
    }

    /**
     * Sends {@code onComplete}, or {@code onError} if there is a failure. Runs in a shield, because the cancel that ended the pipeline may
     * still interrupt this thread.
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

    /** Logs a failure of which the subscriber gets no signal. */
    static void logUndelivered(Throwable thrown) {
        BraidLog.log(Level.WARNING, "a failure could not be delivered to the pipeline's subscriber", thrown);
    }
}
