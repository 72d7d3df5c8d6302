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
 * The gRPC context of a run's tasks. It has the keys and the deadline of the handler's context, the <em>source</em>, but this class decides
 * when it is cancelled. Giving tasks the source itself would cause two problems:
 *
 * <ul>
 * <li>gRPC marks a context as cancelled before it calls the listeners. In between, a task's outgoing calls would fail and be retried. So
 *     the Braid context is cancelled first, and the mirror second.
 * <li>gRPC also cancels the context, without a cause, when the RPC completes. That would abort the outgoing calls of tasks that outlive the
 *     RPC. So the mirror is cancelled only once the running tasks have finished, and tasks that start later get only the keys.
 * </ul>
 *
 * <p>The handler keeps the source, because it may rely on that cancellation to stop the very tasks that the mirror waits for.
 */
final class GrpcContextMirror implements Snapshot {

    /** gRPC needs a scheduler to give a context a deadline, but the source has a timer already. */
    private static final ScheduledExecutorService NO_TIMER = discardingScheduler();

    /** Identifies the descendants of a mirror, and keeps it reachable from them. */
    private static final Context.Key<@Nullable GrpcContextMirror> OWNER = Context.key("braid-mirror");

    /** In a context that {@link #keysOf} returned, and in its descendants, refers to that context. */
    private static final Context.Key<AtomicReference<Context>> DETACHED = Context.key("braid-detached");

    private final Context source;
    private final Context.CancellableContext mirror;

    /** If the RPC was cancelled, makes sure that {@link #onRpcFinished} follows, and returns true. */
    private final BooleanSupplier finishIfRpcCancelled;

    /** Registered only while tasks run, so that listeners do not accumulate during a streaming RPC. */
    private final Context.CancellationListener listener = _ -> followSource();

    /** How many tasks use the mirror. A task increments it before it checks the source, and a canceller reads it afterward. */
    private final AtomicInteger tasks = new AtomicInteger();

    GrpcContextMirror(Context source, BooleanSupplier finishIfRpcCancelled) {
        this.source = source;
        this.finishIfRpcCancelled = finishIfRpcCancelled;
        Context keys = source.fork().withValue(OWNER, this);
        Deadline deadline = source.getDeadline();
        this.mirror = deadline == null ? keys.withCancellation() : keys.withDeadline(deadline, NO_TIMER);
    }

    /** Captures the current context if it needs no new mirror, because it is derived from one or is detached. */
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

    /** Called once. If tasks are still running, {@code braid} takes over from the source's deadline timer, which has stopped. */
    void onRpcFinished(dev.braid.Context braid) {
        if (!source.isCancelled()) {
            return; // the handler forked it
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
        followSource();
    }

    private void followSource() {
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

    /** Avoids forking a fork: executor tasks may submit each other forever, and gRPC logs an error at a depth of 1,000. */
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
