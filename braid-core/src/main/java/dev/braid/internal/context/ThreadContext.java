package dev.braid.internal.context;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Host;
import org.jspecify.annotations.Nullable;

/** A per-thread binding that provides the current context, and the task or scope block through which Braid may interrupt the thread. */
public interface ThreadContext extends Cancellation.Caller {

    ContextNode context();

    /** Returns the context to hand to user code, which differs from {@link #context()} only in the lifetime of its actions. */
    default ContextNode publicContext() {
        return context();
    }

    /** Returns the context of the task or scope block that the thread is running, whichever contexts that has entered; null if none. */
    default @Nullable ContextNode ownerContext() {
        return context();
    }

    default ContextPropagators propagators() {
        return context().propagators();
    }

    @Override
    default Host host() {
        return context().host();
    }

    /** Returns the task that runs in the thread; null if none. */
    @Nullable RunningTask runningTask();

    /** Returns the innermost scope block that encloses the calling code; null if there is none, or if another thread opened the scope. */
    default @Nullable Shieldable block() {
        return null;
    }
}
