package dev.braid.opentelemetry.outgoing;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.Propagator;
import io.grpc.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Creates a Braid context that has an RPC's deadline and is cancelled with the RPC. Also propagates the handler's gRPC context to tasks.
 */
final class GrpcContextBridge implements Propagator {

    private final io.grpc.Context rpc = io.grpc.Context.current();
    private final CancellableContext braid;

    /**
     * The mirrors of this RPC's context. They are weakly referenced, because a streaming RPC can start any number of runs. A mirror stays
     * reachable while a task or an outgoing call uses it.
     */
    private final Set<GrpcContextMirror> mirrors = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>(1)));

    /** Set by the one thread that handles the RPC's cancellation or completion. */
    private final AtomicBoolean finished = new AtomicBoolean();

    private GrpcContextBridge(Context parent) {
        this.braid = childWithDeadline(parent);
    }

    /** Connects the current gRPC context to a new child of {@code parent}. */
    static GrpcContextBridge open(Context parent) {
        var bridge = new GrpcContextBridge(parent);
        bridge.rpc.addListener(_ -> bridge.onRpcFinished(), Runnable::run);
        return bridge;
    }

    /** Returns a Braid context for the handler. */
    Context braidContext() {
        return braid.withPropagator(this);
    }

    /** Returns a child of {@code parent} that has the RPC's deadline. */
    CancellableContext childWithDeadline(Context parent) {
        Deadline deadline = rpc.getDeadline();
        if (deadline == null) {
            return parent.withCancel();
        }
        long remaining = deadline.timeRemaining(TimeUnit.NANOSECONDS);
        return (remaining > 0 ? parent.withTimeout(Duration.ofNanos(remaining)) : parent.withDeadline(Instant.EPOCH)).withCancel();
    }

    @Override
    public Snapshot capture() {
        return GrpcContextMirror.captureNested().orElseGet(() -> {
            var mirror = new GrpcContextMirror(io.grpc.Context.current(), this::finishIfRpcCancelled);
            mirrors.add(mirror);
            return mirror;
        });
    }

    @Override
    public Snapshot captureDetached() {
        return GrpcContextMirror.captureKeys();
    }

    private boolean finishIfRpcCancelled() {
        boolean cancelled = rpc.cancellationCause() != null;
        if (cancelled) {
            onRpcFinished();
        }
        return cancelled;
    }

    /**
     * Notifies Braid and the mirrors that the RPC was cancelled or has completed. Only the first call has any effect. Otherwise, a second
     * thread could cancel a mirror before Braid had cancelled all tasks, and the remaining tasks would count as failed.
     */
    private void onRpcFinished() {
        if (finished.getAndSet(true)) {
            return;
        }
        Throwable cause = rpc.cancellationCause(); // null after normal completion
        if (cause != null) {
            braid.cancel(cause); // if the deadline has passed, it takes precedence as the cause
        }
        new ArrayList<>(mirrors).forEach(mirror -> mirror.onRpcFinished(braid));
    }
}
