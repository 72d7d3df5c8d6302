package dev.braid.opentelemetry.outgoing;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.Propagator;
import io.grpc.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connects one RPC's gRPC context to a Braid context, and propagates it to tasks.
 *
 * <p>The handler and its tasks do not use gRPC's original context, but a <em>mirror</em> with the same keys and deadline, which this class
 * cancels. That solves two problems:
 *
 * <ul>
 * <li>gRPC marks a context as cancelled before it calls the listeners. In between, a task's outgoing calls would fail and be retried. So
 *     the Braid context is cancelled first, and the mirror second.
 * <li>gRPC also cancels the context, without a cause, when the RPC completes. That would abort the outgoing calls of tasks that outlive the
 *     RPC. So the mirror is reference-counted: the RPC and each running task hold a reference, and releasing the last one cancels it. Tasks
 *     that start later get only the keys.
 * </ul>
 *
 * <p>A mirror for each run would leave the handler's context alone, but each would need a listener, and those would accumulate during a
 * long streaming RPC.
 */
final class GrpcContextBridge implements Propagator {

    /** gRPC needs a scheduler to give a context a deadline, but the original has a timer already. */
    private static final ScheduledExecutorService NO_TIMER = discardingScheduler();

    /** In a context that {@link #keysOf} returned, and in its descendants, refers to that context. */
    private static final io.grpc.Context.Key<AtomicReference<io.grpc.Context>> DETACHED = io.grpc.Context.key("braid-detached");

    private final io.grpc.Context original = io.grpc.Context.current();
    private final io.grpc.Context.CancellableContext mirror;
    private final CancellableContext braid;

    /** The references to the mirror; updated by tasks and by the thread that completes the RPC. Once it is zero, it stays zero. */
    private final AtomicInteger references = new AtomicInteger(1);

    private GrpcContextBridge(Context parent) {
        Deadline deadline = original.getDeadline();
        if (deadline == null) {
            mirror = original.fork().withCancellation();
            braid = parent.withCancel();
        } else {
            mirror = original.fork().withDeadline(deadline, NO_TIMER);
            long remaining = deadline.timeRemaining(TimeUnit.NANOSECONDS);
            braid = (remaining > 0 ? parent.withTimeout(Duration.ofNanos(remaining)) : parent.withDeadline(Instant.EPOCH)).withCancel();
        }
    }

    /** Connects the current gRPC context to a new child of {@code parent}. */
    static GrpcContextBridge open(Context parent) {
        var bridge = new GrpcContextBridge(parent);
        bridge.original.addListener(_ -> bridge.onRpcFinished(), Runnable::run);
        return bridge;
    }

    /** Returns a Braid context for the handler. */
    Context braidContext() {
        return braid.withPropagator(this);
    }

    /** Returns the gRPC context for the handler. */
    io.grpc.Context grpcContext() {
        return mirror;
    }

    /** Cancels both contexts if the RPC was cancelled. Call it before telling the handler, because gRPC's listeners may not have run yet. */
    void forwardCancellation() {
        Throwable cause = original.cancellationCause();
        if (cause != null) {
            braid.cancel(cause); // if the deadline has passed, it takes precedence as the cause
            mirror.cancel(cause);
        }
    }

    private void onRpcFinished() {
        forwardCancellation();
        release();
        if (!mirror.isCancelled()) { // tasks are still running, and the original's timer has stopped
            Context.Registration atDeadline = braid.onCancel(mirror::cancel);
            mirror.addListener(_ -> atDeadline.close(), Runnable::run);
        }
    }

    @Override
    public Snapshot capture() {
        io.grpc.Context captured = io.grpc.Context.current();
        return DETACHED.get(captured) == null ? () -> attachWithReference(captured) : () -> attach(captured);
    }

    @Override
    public Snapshot captureDetached() {
        return captureKeys();
    }

    /** Captures the current gRPC context without its deadline and cancellation. */
    static Snapshot captureKeys() {
        io.grpc.Context keys = keysOf(io.grpc.Context.current());
        return () -> attach(keys);
    }

    private Restore attachWithReference(io.grpc.Context captured) {
        if (references.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            mirror.close(); // the thread that released the last reference may not have done so yet
            return attach(captured.isCancelled() && captured.cancellationCause() == null ? keysOf(captured) : captured);
        }
        Restore attached = attach(captured);
        return () -> {
            attached.restore();
            release();
        };
    }

    private void release() {
        if (references.decrementAndGet() == 0) {
            mirror.close();
        }
    }

    private static Restore attach(io.grpc.Context context) {
        io.grpc.Context previous = context.attach();
        return () -> context.detach(previous);
    }

    /** Avoids forking a fork: executor tasks may submit each other forever, and gRPC logs an error at a depth of 1,000. */
    private static io.grpc.Context keysOf(io.grpc.Context context) {
        AtomicReference<io.grpc.Context> enclosing = DETACHED.get(context);
        if (enclosing != null && context.equals(enclosing.get())) {
            return context;
        }
        var self = new AtomicReference<io.grpc.Context>();
        io.grpc.Context keys = context.fork().withValue(DETACHED, self);
        self.set(keys);
        return keys;
    }

    private static ScheduledExecutorService discardingScheduler() {
        var scheduler = new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        scheduler.shutdown();
        return scheduler;
    }
}
