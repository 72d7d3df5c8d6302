package dev.braid.spring.web;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.opentelemetry.outgoing.IncomingGrpc;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The two contexts of a request. The deadline, the async timeout and the shutdown cancel the outer one. The request runs in its child,
 * which a client disconnect cancels too. One context would not do: it keeps only its first cause, so it would miss a later deadline.
 */
public final class RequestContexts {

    private static final ScopedValue<RequestContexts> CURRENT = ScopedValue.newInstance();

    /** False if the application has excluded {@code braid-opentelemetry}. */
    private static final boolean HAS_INCOMING_GRPC =
            ClassUtils.isPresent("dev.braid.opentelemetry.outgoing.IncomingGrpc", RequestContexts.class.getClassLoader());

    private final CancellableContext outer;
    private final CancellableContext inner;

    RequestContexts(Context parent) {
        this.outer = parent.withCancel();
        this.inner = outer.withCancel();
    }

    /**
     * Returns the current context or, for code that runs directly in a request's context, the one that ignores a client disconnect. Tasks
     * and contexts that the application derived keep their own. Code that runs directly in a gRPC handler ignores the RPC's context.
     */
    public static Context ignoringDisconnect() {
        Context current = HAS_INCOMING_GRPC ? IncomingGrpc.contextForClients() : Context.current();
        RequestContexts request = CURRENT.isBound() ? CURRENT.get() : null;
        if (current.cause().orElse(null) instanceof DisconnectedClientException disconnect) {
            request = disconnect.request(); // also works on a thread that was handed only the context
        }
        return request != null && request.inner.equals(current) ? request.outer : current;
    }

    /** Returns a task that runs {@code task} as part of the calling thread's request, if there is one. */
    static Runnable propagateTo(Runnable task) {
        if (!CURRENT.isBound()) {
            return task;
        }
        ScopedValue.Carrier request = ScopedValue.where(CURRENT, CURRENT.get());
        return () -> request.run(task);
    }

    void run(TaskRunnable<Exception> block) throws Exception {
        ScopedValue.where(CURRENT, this).call(() -> {
            inner.run(block);
            return true;
        });
    }

    boolean isCancelledIgnoringDisconnect() {
        return outer.isCancelled();
    }

    void cancel(Throwable cause) {
        outer.cancel(cause);
    }

    void onDisconnect(@Nullable Throwable cause) {
        inner.cancel(new DisconnectedClientException(this, cause));
    }
}
