package dev.braid.opentelemetry.outgoing;

import dev.braid.Propagator.Restore;
import dev.braid.Propagator.Snapshot;
import io.grpc.Context;
import io.grpc.Deadline;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC context of a run's tasks. This <em>mirror</em> has the keys and the deadline of the handler's context, the <em>source</em>, but
 * this class decides when the mirror is cancelled. Giving tasks the source itself would cause two problems:
 *
 * <ul>
 * <li>gRPC marks a context as cancelled before it calls the listeners. In between, a task's outgoing calls would fail and be retried. So
 *     the Braid context is cancelled first, and the mirror second.
 * <li>gRPC also cancels the context, without a cause, when the RPC completes. That would abort the outgoing calls of tasks that outlive the
 *     RPC. So the mirror is cancelled only once the running tasks have finished, and tasks that start later get only the keys.
 * </ul>
 *
 * <p>The handler keeps the source, because handler code may rely on the source's cancellation to stop the running tasks. The mirror would
 * be cancelled only after those tasks had finished.
 */
final class GrpcContextMirror implements Snapshot {

    /** A scheduler that discards its tasks. gRPC requires a scheduler to set a deadline, but the source context already has a timer. */
    private static final ScheduledExecutorService NO_TIMER = discardingScheduler();

    /** The key under which a mirror is stored. It lets derived contexts find the mirror, and keeps the mirror reachable. */
    private static final Context.Key<@Nullable GrpcContextMirror> OWNER = Context.key("braid-mirror");

    /**
     * Marks a context that {@link #keysOf} has detached. The value refers to the detached context itself. Descendant contexts inherit the
     * value.
     */
    private static final Context.Key<AtomicReference<Context>> DETACHED = Context.key("braid-detached");

    private final Context source;
    private final Context.CancellableContext mirror;

    /** Returns whether the RPC was cancelled and, if so, ensures that {@link #onRpcFinished} is called. */
    private final BooleanSupplier finishIfRpcCancelled;

    /** Registered only while tasks run, so that listeners do not accumulate during a streaming RPC. */
    private final Context.CancellationListener listener = _ -> propagateSourceCancellation();

    /**
     * The number of tasks that are using the mirror. A task increments the count before it checks whether the source is cancelled, and a
     * cancelling thread reads the count after the source has been cancelled. At least one of the two threads therefore sees the other's
     * write.
     */
    private final AtomicInteger tasks = new AtomicInteger();

    GrpcContextMirror(Context source, BooleanSupplier finishIfRpcCancelled) {
        this.source = source;
        this.finishIfRpcCancelled = finishIfRpcCancelled;
        Context keys = source.fork().withValue(OWNER, this);
        Deadline deadline = source.getDeadline();
        this.mirror = deadline == null ? keys.withCancellation() : keys.withDeadline(deadline, NO_TIMER);
    }

    /**
     * Captures the current gRPC context if it is detached or derived from a mirror. Otherwise returns empty, which means that a new mirror
     * is needed.
     */
    static Optional<Snapshot> captureNested() {
        Context current = Context.current();
        GrpcContextMirror owner = OWNER.get(current);
        if (owner != null) {
            return Optional.of(() -> owner.enter(current));
        }
        return DETACHED.get(current) == null ? Optional.empty() : Optional.of(() -> attach(current));
    }

    /** Captures the current context without its deadline and cancellation. */
    static Snapshot captureKeys() {
        Context keys = keysOf(Context.current());
        return () -> attach(keys);
    }

    @Override
    public Restore set() {
        return enter(mirror);
    }

    /**
     * Called once, when the RPC completes or is cancelled. The source's deadline timer stops at that point, so if tasks are still running,
     * {@code braid} cancels the mirror at the deadline instead.
     */
    void onRpcFinished(dev.braid.Context braid) {
        if (!source.isCancelled()) {
            return; // the source is a context that the handler forked, so the source outlives the RPC
        }
        cancelWithSource();
        if (!mirror.isCancelled()) {
            var atDeadline = braid.onCancel(mirror::cancel);
            mirror.addListener(_ -> atDeadline.close(), Runnable::run);
        }
    }

    private Restore enter(Context mirrorOrDescendant) {
        tasks.incrementAndGet();
        if (source.isCancelled() && source.cancellationCause() == null) {
            leave();
            return attach(keysOf(mirrorOrDescendant));
        }
        source.addListener(listener, Runnable::run); // the handler may cancel the source before the RPC finishes
        Restore attached = attach(mirrorOrDescendant);
        return () -> {
            attached.restore();
            source.removeListener(listener);
            leave();
        };
    }

    private void leave() {
        tasks.decrementAndGet();
        propagateSourceCancellation();
    }

    private void propagateSourceCancellation() {
        if (source.isCancelled() && !finishIfRpcCancelled.getAsBoolean()) {
            cancelWithSource();
        }
    }

    private void cancelWithSource() {
        Throwable cause = source.cancellationCause();
        if (cause != null || tasks.get() == 0) {
            mirror.cancel(cause);
        }
    }

    private static Restore attach(Context context) {
        Context previous = context.attach();
        return () -> context.detach(previous);
    }

    /**
     * Returns a context with the same keys but no deadline or cancellation. A context that this method has already forked is returned as
     * is. Otherwise, executor tasks that keep submitting new tasks would build an endless chain of contexts, and gRPC logs an error once a
     * context has 1,000 ancestors.
     */
    private static Context keysOf(Context context) {
        AtomicReference<Context> enclosing = DETACHED.get(context);
        if (enclosing != null && context.equals(enclosing.get())) {
            return context;
        }
        var self = new AtomicReference<Context>();
        Context keys = context.fork().withValues(DETACHED, self, OWNER, null);
        self.set(keys);
        return keys;
    }

    private static ScheduledExecutorService discardingScheduler() {
        var scheduler = new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        scheduler.shutdown();
        return scheduler;
    }
}
