package dev.braid.pipeline.internal.source;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Receives elements from a publisher and holds them for a pipeline.
 *
 * <p>Only the reading thread calls the subscription (Reactive Streams 2.7). That thread requests as many elements as the lane can hold, and
 * replenishes the demand when half of them have been taken. It cancels the subscription when the inbox is closed or drained. The one
 * exception is a subscription that arrives after that, which is cancelled on the publisher thread that delivers it.
 *
 * <p>Each element is either taken or discarded, once. The publisher's thread adds an element, and the closing thread closes the lane, under
 * this object's lock. The closing thread therefore finds every element that was added, and the publisher's thread discards the others.
 */
public final class SubscriberInbox implements Flow.Subscriber<Object> {

    /** A sentinel that replaces the subscription once the inbox is closed. */
    private static final Flow.Subscription CLOSED = new Flow.Subscription() {

        @Override
        public void request(long n) {}

        @Override
        public void cancel() {}
    };

    private final Gate gate = new Gate();
    private final Lane lane = new Lane(gate, new Gate());
    private final DiscardHandler discards;

    /** The subscription. Set once by the publisher, and replaced with {@link #CLOSED} by the closing thread. */
    private final AtomicReference<Flow.@Nullable Subscription> subscription = new AtomicReference<>();

    /** The failure to throw after the last element. Written by the publisher's thread before it ends the lane. */
    private volatile @Nullable Throwable failure;

    /**
     * Whether the inbox itself ended the lane, in which case the subscription must still be cancelled. Written by the publisher's thread
     * before the lane ends.
     */
    private volatile boolean endedByInbox;

    /** The number of elements requested but not yet taken; used only by the reading thread. */
    private int requested;

    /** The maximum number of elements requested but not yet taken. Written before the first request. */
    private int capacity;

    SubscriberInbox(int capacity, DiscardHandler discards) {
        this.discards = discards;
        setCapacity(capacity);
    }

    /** Creates an inbox with the default capacity. */
    public SubscriberInbox() {
        this(Lane.CAPACITY, DiscardHandler.NONE);
    }

    /** Sets the maximum number of buffered elements. Called before the first request. */
    void setCapacity(int elements) {
        capacity = elements;
        lane.setCapacity(elements);
    }

    // The publisher's side

    @Override
    public void onSubscribe(Flow.Subscription received) {
        Objects.requireNonNull(received, "subscription");
        if (subscription.compareAndSet(null, received)) {
            gate.wake();
        } else {
            received.cancel();
        }
    }

    @Override
    public void onNext(Object element) {
        Objects.requireNonNull(element, "element");
        try {
            if (tryAdd(element)) {
                return;
            }
        } catch (OutOfMemoryError full) {
            endByInbox(full); // If onNext threw this error, the publisher would stop sending, and the reader would wait forever.
        }
        discards.discard(element);
    }

    private synchronized boolean tryAdd(Object element) {
        if (lane.hasEnded() || lane.isClosed()) {
            return false;
        }
        if (lane.offer(element)) {
            return true;
        }
        endByInbox(new IllegalStateException("Flow.Publisher emitted an element that was not requested (Reactive Streams 1.1); "
                + capacity + " elements are already buffered, and a publisher must not exceed the demand"));
        return false;
    }

    private void endByInbox(Throwable thrown) {
        endedByInbox = true;
        onError(thrown);
    }

    @Override
    public void onError(Throwable thrown) {
        Objects.requireNonNull(thrown, "failure");
        if (!lane.hasEnded()) {
            failure = thrown;
            lane.end();
        }
    }

    @Override
    public void onComplete() {
        lane.end();
    }

    // The pipeline's side

    /** Returns the next element or {@link Signal#END}, waiting if necessary. Throws the publisher's failure after the last element. */
    Object take(OpeningContext opening) throws Exception {
        while (true) {
            boolean isDraining = opening.isDraining();
            if (isDraining) {
                unsubscribe();
            }
            // Request more elements only after the previous element has been passed on, because a synchronous publisher may block in
            // request().
            if (!isDraining && needsDemand() && !lane.hasEnded()) {
                request();
            }
            boolean ended = lane.hasEnded(); // read before polling: if the flag is set, an empty lane stays empty
            Object element = lane.poll();
            if (element != null) {
                requested--;
                return element;
            }
            if (ended) {
                return end();
            }
            if (isDraining) {
                opening.throwIfDraining();
            }
            opening.segment().beforeWaiting();
            gate.awaitOrCancel(() -> isReady() || opening.isDraining());
        }
    }

    void wake() {
        gate.wake();
    }

    private boolean needsDemand() {
        return requested <= capacity / 2 && subscription.get() != null;
    }

    private void request() {
        int more = capacity - requested;
        requested += more;
        Objects.requireNonNull(subscription.get()).request(more);
    }

    private boolean isReady() {
        return lane.isReady() || lane.hasEnded() || needsDemand();
    }

    private Object end() throws Exception {
        Throwable thrown = failure;
        if (thrown == null) {
            return Signal.END;
        }
        throw StageFailures.sneakyThrow(thrown instanceof InterruptedException ? Exceptions.foreignInterrupt("the publisher", thrown) : thrown);
    }

    /** Cancels the subscription unless the publisher has terminated it, and discards the elements that have not been taken. */
    void close() {
        synchronized (this) {
            lane.close();
        }
        try {
            unsubscribe();
        } finally {
            for (Object element = lane.poll(); element != null; element = lane.poll()) {
                discards.discard(element);
            }
        }
    }

    private void unsubscribe() {
        Flow.Subscription current = subscription.getAndSet(CLOSED);
        if (current != null && (!lane.hasEnded() || endedByInbox)) {
            current.cancel();
        }
    }

    int waiting() {
        return lane.size();
    }
}
