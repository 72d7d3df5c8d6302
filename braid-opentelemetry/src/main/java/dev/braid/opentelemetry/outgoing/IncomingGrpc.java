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
 * <li>Tasks see the {@code io.grpc.Context} that is current when Braid is called. So do the call's iterator, collector and discard
 *     actions.
 * <li>Executor tasks, {@linkplain Context#detached() detached contexts} and {@linkplain Context#shielded() shields} see the gRPC context's
 *     keys, without the deadline or cancellation. The same applies to tasks started by the RPC's cancel and close handlers. Tasks on a
 *     cluster see no keys.
 * <li>Normal completion cancels neither the tasks that outlive the RPC nor their outgoing calls, but the deadline still applies to them.
 *     Completion does cancel an asynchronous call that a finished task has left running, as it would if the handler had made that call.
 * </ul>
 *
 * <p>At the deadline, expect either a {@link dev.braid.DeadlineExceededException} or a {@link dev.braid.CancelledException}, because the
 * caller cancels the RPC at about the same time. To respond with partial results in time, use {@link dev.braid.FanOut#withMargin}.
 *
 * <p>Interceptors that add keys can run in any order. An interceptor that shortens the deadline must run before Braid's interceptor, or
 * Braid does not see the shorter deadline. gRPC runs interceptors in the reverse of the order in which they were added, so add Braid's
 * interceptor first.
 *
 * <p>The RPC's {@link Context} is current only during gRPC's callbacks. To continue on another thread, pass both the Braid context and the
 * gRPC context to that thread. {@code io.grpc.Context.fork()} does not detach Braid calls; use {@link Context#detached()}. Because handlers
 * have a context, a policy's {@linkplain dev.braid.FanOut#withBaseContext base context} does not apply to their runs.
 * {@code Server.shutdownNow()} cancels those runs.
 *
 * <p>No OpenTelemetry SDK is required. The OpenTelemetry Java agent stores gRPC's context inside the OpenTelemetry context, so under the
 * agent, a traced task gets the handler's gRPC context itself. If such a task outlives the RPC without being detached, the task's gRPC
 * calls are cancelled when the RPC completes. The agent also links each propagated context to the previous one. As with gRPC's
 * {@code currentContextExecutor}, a task that resubmits itself forever therefore leaks memory. Start such a task outside a handler, or use
 * a loop.
 */
public final class IncomingGrpc {

    private IncomingGrpc() {}

    /** Returns the interceptor, which is stateless and can be shared by any number of services and servers. */
    public static ServerInterceptor interceptor() {
        return HandlerListener::new;
    }

    /**
     * Returns the current context. When called directly from a handler, this method instead returns the context that would be current
     * without the interceptor. It is intended for integrations such as {@link OutgoingGrpc}, which apply a context to all of a client's
     * calls but must not affect handlers that never call Braid. This method works even if gRPC is not on the class path.
     */
    public static Context contextForClients() {
        return HandlerScope.contextForClients();
    }
}
