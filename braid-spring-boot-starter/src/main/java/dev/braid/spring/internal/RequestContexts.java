package dev.braid.spring.internal;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The two nested contexts of a request. The outer context is cancelled by the deadline, the async timeout or shutdown. The request runs in
 * the inner context, which is also cancelled by a client disconnect. Two are needed because a context records only its first cancellation,
 * so a single context would miss a deadline that passes after a disconnect.
 */
public final class RequestContexts {

    private static final ScopedValue<RequestContexts> CURRENT = ScopedValue.newInstance();

    /** False if the application has excluded {@code braid-opentelemetry}. */
    private static final boolean HAS_INCOMING_GRPC =
            ClassUtils.isPresent("dev.braid.opentelemetry.outgoing.IncomingGrpc", RequestContexts.class.getClassLoader());

    private final CancellableContext outer;
    private final CancellableContext inner;

    public RequestContexts(Context parent) {
        this.outer = parent.withCancel();
        this.inner = outer.withCancel();
    }

    /**
     * Returns the context for outgoing HTTP calls. For code that runs directly in a request, this is the outer context, which ignores a
     * client disconnect. Similarly, code that runs directly in a gRPC handler ignores the RPC's context. In a task, or in a context that
     * the application derived, this is simply the current context.
     */
    public static Context ignoringDisconnect() {
        Context current = HAS_INCOMING_GRPC ? IncomingGrpc.contextForClients() : Context.current();
        RequestContexts request = CURRENT.isBound() ? CURRENT.get() : null;
        if (current.cause().orElse(null) instanceof DisconnectedClientException disconnect) {
            // CURRENT is unbound if the application passed the context to another thread, so get the request from the exception.
            request = disconnect.request();
        }
        return request != null && request.inner.equals(current) ? request.outer : current;
    }

    /** Wraps {@code task} so that it runs as part of the calling thread's request, if there is one. */
    public static Runnable propagateTo(Runnable task) {
        if (!CURRENT.isBound()) {
            return task;
        }
        ScopedValue.Carrier request = ScopedValue.where(CURRENT, CURRENT.get());
        return () -> request.run(task);
    }

    public void run(TaskRunnable<Exception> block) throws Exception {
        ScopedValue.where(CURRENT, this).call(() -> {
            inner.run(block);
            return true;
        });
    }

    public boolean isCancelledIgnoringDisconnect() {
        return outer.isCancelled();
    }

    public void cancel(Throwable cause) {
        outer.cancel(cause);
    }

    public void onDisconnect(@Nullable Throwable cause) {
        inner.cancel(new DisconnectedClientException(this, cause));
    }
}
