package dev.braid.internal.run;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.plan.ElementOptions;
import org.jspecify.annotations.Nullable;

/** A task that was forked into a scope or submitted to an executor, as its run sees it. */
public interface ForkedTask extends Wrapper {

    /** Returns when the task was forked, by the host's clock; 0 if no observer receives task events. */
    long forkedAt();

    /** Returns the fork's argument, which is available until the fork finishes. */
    Object argument();

    @Override
    default @Nullable Object wrapped() {
        return argument();
    }

    /**
     * Called on the task's thread when the key function of a per-key limit has thrown. Returns whether the task runs anyway; otherwise it
     * fails with {@code thrown}.
     */
    default boolean runsWithoutKey(Throwable thrown) {
        return false;
    }

    /**
     * Returns the context of the call that this task belongs to. That is its run, unless each task of the run is a call by itself. Returns
     * null if such a task never needed a context.
     */
    default @Nullable ContextNode callContext(ContextNode runContext) {
        return runContext;
    }

    /** Returns the values that are propagated to this task, which a scope captures for each fork. */
    default ContextSnapshot snapshot(ContextSnapshot ofRun) {
        return ofRun;
    }

    /** Returns {@code options} for a run of such tasks, whose elements are their arguments. */
    static ElementOptions applyTo(ElementOptions options) {
        return options.foundBy(fork -> ((ForkedTask) fork).argument());
    }
}
