package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;

/** A server call whose handler runs in the contexts of a {@link GrpcContextBridge}. */
final class IncomingCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private final GrpcContextBridge bridge;
    private final HandlerScope whileOpen;

    /** For the cancel and close handlers, whose cleanup must not be cancelled with the call. */
    private final HandlerScope onceClosed;

    private IncomingCall(ServerCall<Q, A> call) {
        super(call);
        Context outer = HandlerScope.contextForClients(); // the interceptor may be installed on both the server and the service
        this.bridge = GrpcContextBridge.open(outer);
        this.whileOpen = new HandlerScope(outer, bridge.braidContext());
        this.onceClosed = new HandlerScope(outer, outer.withPropagator(GrpcContextBridge::captureKeys));
    }

    static <Q, A> ServerCall.Listener<Q> start(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new IncomingCall<>(call).startHandler(headers, next);
    }

    private ServerCall.Listener<Q> startHandler(Metadata headers, ServerCallHandler<Q, A> next) {
        return new ScopedListener(whileOpen.call(() -> Contexts.interceptCall(bridge.grpcContext(), this, headers, next)));
    }

    @Override
    public boolean isCancelled() {
        boolean cancelled = super.isCancelled();
        if (cancelled) {
            bridge.forwardCancellation();
        }
        return cancelled;
    }

    private final class ScopedListener extends SimpleForwardingServerCallListener<Q> {

        ScopedListener(ServerCall.Listener<Q> handler) {
            super(handler);
        }

        @Override
        public void onMessage(Q message) {
            run(whileOpen, () -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            run(whileOpen, super::onHalfClose);
        }

        @Override
        public void onReady() {
            run(whileOpen, super::onReady);
        }

        @Override
        public void onCancel() {
            bridge.forwardCancellation();
            run(onceClosed, super::onCancel);
        }

        @Override
        public void onComplete() {
            run(onceClosed, super::onComplete);
        }

        private static void run(HandlerScope scope, Runnable callback) {
            scope.call(() -> {
                callback.run();
                return true;
            });
        }
    }
}
