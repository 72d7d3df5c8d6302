package dev.braid.internal.context;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import org.jspecify.annotations.Nullable;

/** Finds the context of the calling code, and the task and the scope's block that the code belongs to. */
public final class CurrentContext {

    /**
     * Bound in each thread that runs in a context. Its value is always a {@link ThreadContext}. A thread that runs tasks binds it once for
     * all of them: the value returns the context of the current one.
     */
    public static final ScopedValue<Cancellation.Caller> BINDING = Cancellation.CALLER;

    private static final ContextNode ROOT = new ContextNode(SystemHost.INSTANCE);

    private CurrentContext() {}

    /** Returns the calling thread's binding; null outside of all contexts. */
    public static @Nullable ThreadContext binding() {
        return BINDING.isBound() ? (ThreadContext) BINDING.get() : null;
    }

    /** Returns the context; outside of all contexts one that nothing cancels, on the machine that the calling code runs on. */
    public static ContextNode node() {
        ThreadContext current = binding();
        return current == null ? root() : current.context();
    }

    /** Returns a context that nothing cancels, on the machine that the calling code runs on. */
    public static ContextNode root() {
        Host host = host();
        return host == ROOT.host() ? ROOT : new ContextNode(host);
    }

    /** Returns {@code base}, or a context that nothing cancels if a test has replaced the machine on which the calling code runs. */
    public static ContextNode rootOr(ContextNode base) {
        return base.host() == host() ? base : root();
    }

    /**
     * Returns whether the calling code belongs directly to a task, whose thread Braid interrupts when its context is cancelled. Code in a block
     * of a context or of a scope does not.
     */
    public static boolean isOfTask() {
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

    /**
     * Returns the innermost scope's block that the calling code is in; null if none, or in another thread than the one that opened the
     * scope.
     */
    public static @Nullable Shieldable block() {
        ThreadContext current = binding();
        return current == null ? null : current.block();
    }
}
