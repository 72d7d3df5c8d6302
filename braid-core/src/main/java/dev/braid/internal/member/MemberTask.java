package dev.braid.internal.member;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.Host;
import dev.braid.internal.member.ResourcePool.Reservation;
import dev.braid.internal.run.CancellableTask;
import dev.braid.internal.wire.Command;
import dev.braid.internal.wire.Payload;
import org.jspecify.annotations.Nullable;

/** A task that a caller has sent to this member. */
public final class MemberTask extends CancellableTask {

    /** The current task; bound while the task's function runs. */
    public static final ScopedValue<MemberTask> CURRENT = ScopedValue.newInstance();

    private final MemberRun run;
    private final Command.Begin begin;
    private final @Nullable Reservation resources;

    /**
     * Whether the caller has cancelled this task individually. The task's context does not reveal this, because cancelling the run also
     * cancels the context. Written before the context is cancelled.
     */
    private volatile boolean cancelled;

    /**
     * Whether the function was called; written by the task's thread. Other threads read this field only before the task is assigned a
     * thread.
     */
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

    /** Returns the resources that the task holds until it has finished; null if it needs none. */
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

    /** Returns how many members have started this task, including the current member. */
    public int attempt() {
        return begin.attempt();
    }

    boolean hasMissedStartDeadline(Host host) {
        return begin.startBy() != Command.Begin.ANY_TIME && host.nanoTime() - begin.startBy() > 0;
    }

    String name() {
        return run.label() + "/" + index();
    }

    Payload argument() {
        return begin.argument();
    }

    /** Returns the serialized state that the caller's observers captured; empty if they captured nothing. */
    Payload observed() {
        return begin.observed();
    }

    long nanos() {
        return nanos;
    }

    void setNanos(long taken) {
        nanos = taken;
    }

    /** Records that the function is about to be called. */
    void setBegun() {
        begun = true;
    }

    /** Returns whether the function was called. */
    boolean hasBegun() {
        return begun;
    }

    /** Cancels only this task, whether it has started or not. Does not block. */
    void cancelForCaller() {
        cancelled = true;
        ContextNode own = ownContext();
        if (own != null) {
            own.cancelWithoutWaiting(Exceptions.cancelled("the task", " is no longer needed"));
        }
    }

    /** Returns whether this task was cancelled individually. */
    boolean isCancelled() {
        return cancelled;
    }

    @Override
    protected ContextNode parent() {
        return run.context();
    }
}
