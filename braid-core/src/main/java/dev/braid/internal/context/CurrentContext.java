package dev.braid.internal.context;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import org.jspecify.annotations.Nullable;

/** Looks up the calling code's context, and the task or scope block that the code is running in. */
public final class CurrentContext {

    /**
     * The scoped value that holds the {@link ThreadContext} of each thread that runs in a context. A worker thread binds this scoped value
     * once for all its tasks, and the worker's {@code ThreadContext} returns the current task's context.
     */
    public static final ScopedValue<Cancellation.Caller> BINDING = Cancellation.CALLER;

    private static final ContextNode ROOT = new ContextNode(SystemHost.INSTANCE);

    private CurrentContext() {}

    /** Returns the calling thread's binding; null outside of all contexts. */
    public static @Nullable ThreadContext binding() {
        return BINDING.isBound() ? (ThreadContext) BINDING.get() : null;
    }

    /** Returns the current context or, if there is none, a root context on the caller's host. */
    public static ContextNode node() {
        ThreadContext current = binding();
        return current == null ? root() : current.context();
    }

    /** Like {@link #node()}, for user code. */
    public static ContextNode publicNode() {
        ThreadContext current = binding();
        return current == null ? root() : current.publicContext();
    }

    /** Returns the context of the task or scope block that will receive an exception from the calling code, or else {@link #node()}. */
    public static ContextNode ownerNode() {
        ThreadContext current = binding();
        ContextNode owner = current == null ? null : current.ownerContext();
        return owner == null ? node() : owner;
    }

    /** Returns a context on the caller's host that can never be cancelled. */
    public static ContextNode root() {
        Host host = host();
        return host == ROOT.host() ? ROOT : new ContextNode(host);
    }

    /** Returns {@code base}, or a root context if a test has replaced the caller's host. */
    public static ContextNode rootOr(ContextNode base) {
        return base.host() == host() ? base : root();
    }

    /**
     * Returns whether the calling code runs directly in a task, whose thread Braid interrupts on cancellation. Returns false inside
     * {@code Context.call} or a scope block.
     */
    public static boolean isDirectlyInTask() {
        ThreadContext current = binding();
        return current != null && current == current.runningTask();
    }

    /** Returns whether the calling code is outside of all contexts. */
    public static boolean isAbsent() {
        return binding() == null;
    }

    public static Host host() {
        return Host.ofCaller();
    }

    /** Returns the task that the calling code belongs to; null if none. */
    public static @Nullable RunningTask task() {
        ThreadContext current = binding();
        return current == null ? null : current.runningTask();
    }

    /** Returns the innermost scope block that encloses the calling code; null if there is none, or if another thread opened the scope. */
    public static @Nullable Shieldable block() {
        ThreadContext current = binding();
        return current == null ? null : current.block();
    }
}
