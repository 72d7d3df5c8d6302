package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import io.grpc.ServerInterceptor;

/**
 * Makes the Braid calls in a gRPC handler inherit the RPC's deadline, cancellation and {@code io.grpc.Context}.
 *
 * <pre>{@code
 * serverBuilder.intercept(IncomingGrpc.interceptor());
 * }</pre>
 *
 * <ul>
 * <li>If the RPC is cancelled or its deadline passes, the handler's runs are cancelled and their tasks are not retried. The handler's own
 *     thread is not interrupted.
 * <li>Tasks see the {@code io.grpc.Context} that is current when Braid is called, so the order of interceptors does not matter.
 * <li>Executor tasks, {@linkplain Context#detached() detached contexts} and {@linkplain Context#shielded() shields} see its keys, without
 *     the deadline or cancellation. So do tasks that the RPC's cancel and close handlers start. Tasks on a cluster see no keys.
 * <li>Normal completion cancels neither the tasks that outlive the RPC nor their outgoing calls, but the deadline still applies to them.
 *     gRPC's usual cancellation of its context is deferred until those tasks finish.
 * </ul>
 *
 * <p>The RPC's {@link Context} is current only during gRPC's callbacks. To continue on another thread, pass it both that context and
 * gRPC's. {@code io.grpc.Context.fork()} does not detach Braid calls; use {@link Context#detached()}. Because handlers have a context, a
 * policy's {@linkplain dev.braid.FanOut#withBaseContext base context} does not apply to their runs. {@code Server.shutdownNow()} cancels
 * them.
 *
 * <p>No OpenTelemetry SDK is required.
 */
public final class IncomingGrpc {

    private IncomingGrpc() {}

    /** Returns the interceptor, which is stateless and can be shared by any number of services and servers. */
    public static ServerInterceptor interceptor() {
        return IncomingCall::start;
    }

    /**
     * Returns the current context or, directly in a handler, the context that would be current without the interceptor. Integrations that
     * apply a context to all calls of a client, as {@link OutgoingGrpc} does, use this method so that handlers that never call Braid are
     * unaffected. It works even if gRPC is not on the class path.
     */
    public static Context contextForClients() {
        return HandlerScope.contextForClients();
    }
}
