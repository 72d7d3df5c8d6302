package dev.braid.opentelemetry.outgoing;

import dev.braid.CancellableContext;
import dev.braid.Context;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;

/** Starts an RPC's handler, and runs each of its callbacks in a Braid context. */
final class HandlerListener<Q> extends ForwardingServerCallListener<Q> {

    private final GrpcContextBridge bridge;
    private final HandlerScope scope;
    private final ServerCall.Listener<Q> handler;

    <A> HandlerListener(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Context outer = HandlerScope.contextForClients(); // the interceptor may be installed on both the server and the service
        this.bridge = GrpcContextBridge.open(outer);
        this.scope = new HandlerScope(outer, bridge.braidContext());
        this.handler = scope.call(() -> next.startCall(call, headers));
    }

    @Override
    protected ServerCall.Listener<Q> delegate() {
        return handler;
    }

    @Override
    public void onMessage(Q message) {
        runInRpc(() -> handler.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        runInRpc(handler::onHalfClose);
    }

    @Override
    public void onReady() {
        runInRpc(handler::onReady);
    }

    @Override
    public void onCancel() {
        runCleanup(handler::onCancel);
    }

    @Override
    public void onComplete() {
        runCleanup(handler::onComplete);
    }

    private void runInRpc(Runnable callback) {
        Context outer = HandlerScope.contextForClients();
        if (outer.equals(scope.outer())) {
            scope.run(callback);
            return;
        }
        // Another interceptor has set a context for this callback, so combine that context with the RPC's deadline and cancellation.
        CancellableContext both = bridge.childWithDeadline(outer);
        try (var _ = scope.inner().onCancel(both::cancel)) {
            new HandlerScope(outer, both.withPropagator(bridge)).run(callback);
        }
    }

    /** Runs a cleanup callback. Cleanup must not be cancelled with the RPC, so its tasks inherit only the gRPC context's keys. */
    private static void runCleanup(Runnable callback) {
        Context outer = HandlerScope.contextForClients();
        new HandlerScope(outer, outer.withPropagator(GrpcContextMirror::captureKeys)).run(callback);
    }
}
