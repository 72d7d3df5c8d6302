package dev.braid.internal.context;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Host;
import org.jspecify.annotations.Nullable;

/** Is bound to a thread and gives the context of its code, and the task or scope's block through which Braid may interrupt it. */
public interface ThreadContext extends Cancellation.Caller {

    ContextNode context();

    default ContextPropagators propagators() {
        return context().propagators();
    }

    @Override
    default Host host() {
        return context().host();
    }

    /** Returns the task that runs in the thread; null if none. */
    @Nullable RunningTask runningTask();

    /**
     * Returns the innermost scope's block that the calling code is in; null if none, or in another thread than the one that opened the
     * scope.
     */
    default @Nullable Shieldable block() {
        return null;
    }
}
