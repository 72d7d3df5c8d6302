package dev.braid.internal.run;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ContextPropagators;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.context.MovingDeadline;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A task, or an attempt, that can be cancelled independently of its run: by its future, its timeout, a remote caller, or the block of
 * {@code parts}. The task has its own context, and cancelling that context interrupts the task's worker. The context is created
 * lazily, because creating it can take longer than running the task.
 *
 * <p>A canceller sets the cause and then reads {@link #worker}. The worker's thread writes that field and then checks for a cause, so at
 * least one of the two threads sees the other's write. The canceller reads the worker's epoch before it checks that the worker is still
 * running this task, so the cancellation can never hit the worker's next task. If the cancellation misses this task's next attempt,
 * {@link TaskWorker#endAttempt} detects the miss.
 */
public abstract class CancellableTask implements ContextSupplier {

    /** A sentinel for a task that finished before its context was created. Such a task can no longer be cancelled. */
    private static final Object ENDED = new Object();

    private static final VarHandle CONTEXT;
    private static final VarHandle WORKER;

    static {
        try {
            var lookup = MethodHandles.lookup();
            CONTEXT = lookup.findVarHandle(CancellableTask.class, "context", Object.class);
            WORKER = lookup.findVarHandle(CancellableTask.class, "worker", TaskWorker.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The context, {@link #ENDED} or null. Set once by CAS, either when the context is first needed or when the task finishes. */
    private volatile @Nullable Object context;

    /** The worker that is running the task, or null; written by that worker's thread. */
    private volatile @Nullable TaskWorker worker;

    /** Whether a worker has entered the task; written before {@link #worker}. */
    private boolean started;

    /** Returns the parent of the task's context. */
    protected abstract ContextNode parent();

    /** Returns the fixed deadline of the task's context. */
    protected long deadlineNanos() {
        return parent().fixedDeadlineNanos();
    }

    /** Returns the task's own moving deadline, or null if it has none. */
    protected @Nullable MovingDeadline movingDeadline() {
        return null;
    }

    @Override
    public ContextPropagators propagators() {
        return parent().propagators();
    }

    /** Returns the cancellation cause to use when the task's own deadline passes. That deadline is earlier than the parent's. */
    protected Throwable deadlineCause() {
        throw new UnsupportedOperationException("the task has no deadline of its own");
    }

    /** Called by the cancelling thread if the task is cancelled before it starts. */
    protected void onCancelledBeforeStart(Throwable cause) {}

    /** Returns the task's run if the task's context is not nested in the run's context, or null otherwise. */
    protected @Nullable LiveRun detachedRun() {
        return null;
    }

    /**
     * Makes this task the innermost context of the calling thread, which must be {@code runner}'s thread. Must be followed by
     * {@link #leave}.
     */
    public final void enter(TaskWorker runner) {
        started = true;
        runner.attempt().enter(this);
        worker = runner;
        if (context instanceof OwnContext own && own.isCancelled()) {
            runner.cancelTask();
        }
    }

    /** Makes {@code outer} the innermost context of {@code runner} again, and {@linkplain #end completes} the task. */
    public final void leave(TaskWorker runner, @Nullable ContextSupplier outer) {
        detach(runner, outer);
        end();
    }

    /** Like {@link #leave}, but the task's context stays open until {@link #end}. */
    public final void detach(TaskWorker runner, @Nullable ContextSupplier outer) {
        WORKER.setRelease(this, null);
        runner.attempt().leave(outer);
    }

    /** Completes the task's context. A completed context can no longer be cancelled. */
    public final void end() {
        if (!CONTEXT.compareAndSet(this, null, ENDED) && context instanceof OwnContext own) {
            own.complete();
        }
    }

    /** Returns the task's own context, or the parent context if the task finished before its own context was created. */
    @Override
    public final ContextNode context() {
        ContextNode own = ownContext();
        return own == null ? parent() : own;
    }

    /**
     * Returns the context that cancels only this task, creating it if necessary. Returns null if the task has already finished without a
     * context of its own.
     */
    public final @Nullable ContextNode ownContext() {
        if (context == null) {
            CONTEXT.compareAndSet(this, null, new OwnContext());
        }
        return contextIfCreated();
    }

    @Override
    public final boolean hasOwnCause() {
        return context instanceof OwnContext own && own.ownCause() != null;
    }

    /** Returns the task's own context, or null if it has not been created. */
    public final @Nullable ContextNode contextIfCreated() {
        return context instanceof OwnContext own ? own : null;
    }

    /** Cancels this task. Returns false if it has finished or was cancelled already. */
    public final boolean cancel(Throwable cause) {
        ContextNode own = ownContext();
        return own != null && own.cancel(cause);
    }

    /** Like {@link #cancel(Throwable)}, for a task whose result is no longer needed; see {@link ContextNode#stopEarly}. */
    public final boolean stopEarly(Throwable cause) {
        ContextNode own = ownContext();
        return own != null && own.stopEarly(cause);
    }

    /** Like {@link #cancel(Throwable)}, but hands the {@code onCancel} actions to {@code actions}. */
    final void cancel(Throwable cause, Executor actions) {
        ContextNode own = ownContext();
        if (own != null) {
            own.cancel(cause, actions);
        }
    }

    /** Returns whether this task's cancellation arrived inside a shield, which may belong to a task of a nested call. */
    public final boolean wasCancelledInShield() {
        return context instanceof OwnContext own && own.wasCancelledInShield;
    }

    protected final boolean hasStarted() {
        return started;
    }

    private void onCancelled(Throwable cause) {
        TaskWorker runner = worker;
        if (runner != null) {
            long epoch = runner.epoch();
            if (worker != null) {
                runner.run().cancelTask(runner, epoch);
            }
        } else if (!started) {
            onCancelledBeforeStart(cause);
        }
    }

    private final class OwnContext extends ContextNode implements LiveRun.RunProvider {

        /** Written by the thread that leaves the shield. */
        private volatile boolean wasCancelledInShield;

        OwnContext() {
            super(CancellableTask.this.parent(), CancellableTask.this.deadlineNanos(), false, CancellableTask.this.propagators());
            MovingDeadline moving = movingDeadline();
            if (moving != null) {
                setMovingDeadline(moving);
            }
        }

        @Override
        public @Nullable ContextNode enclosingCall() {
            ContextNode call = super.enclosingCall();
            for (ContextNode node = enclosingContext(); call == null && node != null; node = node.enclosingContext()) {
                call = node instanceof RunContext ? node : null;
            }
            return call;
        }

        @Override
        protected boolean belongsToTasks() {
            return true;
        }

        @Override
        protected void cancelled() {
            CancellableTask.this.onCancelled(Objects.requireNonNull(ownCause()));
        }

        @Override
        protected void cancelledInShield() {
            wasCancelledInShield = true;
        }

        @Override
        protected Throwable deadlineCause() {
            return CancellableTask.this.deadlineCause();
        }

        @Override
        public @Nullable LiveRun liveRun() {
            return detachedRun();
        }
    }
}
