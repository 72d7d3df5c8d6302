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

/** A call that is cancelled with the context in which it was made. */
final class GrpcCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

    private static final Context.Registration ENDED = () -> false;

    private final Context context;
    private final Consumer<Metadata> injectTrace;

    // null → the registration (set by start()) → ENDED (set by the call's listener). If the call ends before it is registered, it is
    // null → ENDED, and start() removes the registration.
    private final AtomicReference<Context.@Nullable Registration> registration = new AtomicReference<>();

    /** Set before this class cancels the call, by the thread that cancels the context. After that, messages are dropped. */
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
        // Only after the start: a cancelled call cannot be started.
        Context.Registration registered = context.onCancel(this::cancelWithContext);
        if (!registration.compareAndSet(null, registered)) {
            registered.remove();
        }
    }

    private void cancelWithContext(Throwable cause) {
        cancelled = true;
        cancel("the caller's context was cancelled", cause);
    }

    // The sender does not know of the cancel, which comes from another thread: it learns of it from the call's listener, not from an
    // exception.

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

    /** Removes the registration when the call has ended. */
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
