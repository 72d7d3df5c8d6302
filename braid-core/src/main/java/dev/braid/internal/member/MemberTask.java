package dev.braid.internal.member;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.member.ResourcePool.Reservation;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Payload;
import org.jspecify.annotations.Nullable;

/** A task that a caller has sent to this member. */
public final class MemberTask implements ContextSupplier {

    /** The task that the calling code belongs to; bound while its function runs. */
    public static final ScopedValue<MemberTask> CURRENT = ScopedValue.newInstance();

    private final MemberRun run;
    private final Command.Begin begin;
    private final @Nullable Reservation resources;

    /** Created when the task asks for its context, or is cancelled. Guarded by this. */
    private @Nullable TaskContext context;

    /** Whether the caller has cancelled this task alone; its context is also cancelled with the run. Written before that cancel. */
    private volatile boolean cancelled;

    /** Runs the task; written by its thread before it checks for a cancel. */
    private volatile @Nullable TaskWorker worker;

    /** The number of the task in its worker; written before {@link #worker}. */
    private long epoch;

    /** Whether the function was called; written by the task's thread. Others read it only before the task has a thread. */
    private boolean begun;

    /** How long the function took; used by the task's thread. */
    private long nanos;

    MemberTask(MemberRun run, Command.Begin begin, @Nullable Reservation resources) {
        this.run = run;
        this.begin = begin;
        this.resources = resources;
    }

    MemberRun run() {
        return run;
    }

    /** Returns the resources that the task holds until it has ended; null if it needs none. */
    @Nullable Reservation resources() {
        return resources;
    }

    long id() {
        return begin.task();
    }

    /** Returns the name of the task's run. */
    public String label() {
        return run.label();
    }

    /** Returns the task's index in its run. */
    public long index() {
        return begin.index();
    }

    /** Returns how many members have begun this task, this one included. */
    public int attempt() {
        return begin.attempt();
    }

    String name() {
        return run.label() + "/" + index();
    }

    Payload argument() {
        return begin.argument();
    }

    /** Returns what the caller's observers have captured, as bytes; empty if nothing. */
    Payload observed() {
        return begin.observed();
    }

    long nanos() {
        return nanos;
    }

    void setNanos(long taken) {
        nanos = taken;
    }

    /** The calling thread, that of {@code runner}, begins the task. */
    void begin(TaskWorker runner) {
        epoch = runner.epoch();
        worker = runner;
        runner.enter(this);
        if (isCancelled()) { // the canceller may have come before the worker was known
            interrupt(runner);
        }
    }

    /** The function is about to be called. */
    void setBegun() {
        begun = true;
    }

    /** Returns whether the function was called. */
    boolean hasBegun() {
        return begun;
    }

    private void interrupt(TaskWorker runner) {
        runner.execution().crew().cancel(runner, epoch);
    }

    /** Cancels the task alone, whether it has begun or not. */
    void cancel() {
        cancelled = true;
        context().cancelWithoutWaiting(Exceptions.cancelled("the task", " is not needed any more"));
    }

    /** Returns whether this task was cancelled alone. */
    boolean isCancelled() {
        return cancelled;
    }

    @Override
    public synchronized ContextNode context() {
        if (context == null) {
            context = new TaskContext(run.context());
        }
        return context;
    }

    synchronized void end() {
        if (context != null) {
            context.complete();
        }
    }

    /** The context of this task, so that it can be cancelled alone. */
    private final class TaskContext extends ContextNode {

        TaskContext(ContextNode parent) {
            super(parent, parent.deadlineNanos(), false);
        }

        @Override
        protected void cancelled() {
            TaskWorker runner = worker;
            if (runner != null) {
                interrupt(runner);
            }
        }

        @Override
        public boolean isEnded() {
            return isCompleted();
        }
    }
}
