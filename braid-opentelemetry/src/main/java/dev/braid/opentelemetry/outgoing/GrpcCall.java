package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A gRPC client call that is bound to the caller's Braid context. Cancelling that context cancels the call. */
final class GrpcCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

    private static final Context.Registration ENDED = () -> false;

    private final Context context;
    private final Consumer<Metadata> injectTrace;

    // Initially null. start() stores the onCancel registration, and the call's listener replaces it with ENDED when the call closes. If the
    // call closes first, start() finds ENDED and removes the registration itself.
    private final AtomicReference<Context.@Nullable Registration> registration = new AtomicReference<>();

    /** The thread that cancels the context sets this flag just before it cancels the call. Any later messages are dropped. */
    private volatile boolean cancelled;

    GrpcCall(ClientCall<Q, A> call, Context context, Consumer<Metadata> injectTrace) {
        super(call);
        this.context = context;
        this.injectTrace = injectTrace;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        injectTrace.accept(headers);
        super.start(new DeregisteringListener(listener), headers);
        // Register only after starting the call, because a cancelled call cannot be started.
        Context.Registration registered = context.onCancel(this::cancelWithContext);
        if (!registration.compareAndSet(null, registered)) {
            registered.remove();
        }
    }

    private void cancelWithContext(Throwable cause) {
        cancelled = true;
        cancel("the caller's context was cancelled", cause);
    }

    // Another thread may cancel the call while the sender is still using it. The sender should learn of the cancellation from the call's
    // listener, so these methods do nothing after a cancellation instead of throwing.

    @Override
    public void sendMessage(Q message) {
        sendUnlessCancelled(() -> super.sendMessage(message));
    }

    @Override
    public void halfClose() {
        sendUnlessCancelled(super::halfClose);
    }

    private void sendUnlessCancelled(Runnable send) {
        if (cancelled) {
            return;
        }
        try {
            send.run();
        } catch (IllegalStateException e) {
            if (!cancelled) {
                throw e;
            }
        }
    }

    /** Removes the {@code onCancel} registration when the call closes. */
    private final class DeregisteringListener extends SimpleForwardingClientCallListener<A> {

        DeregisteringListener(Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            Context.Registration registered = registration.getAndSet(ENDED);
            if (registered != null) {
                registered.remove();
            }
            super.onClose(status, trailers);
        }
    }
}
