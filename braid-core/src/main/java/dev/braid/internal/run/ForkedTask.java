package dev.braid.internal.run;

import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.plan.ElementOptions;
import org.jspecify.annotations.Nullable;

/** The run's view of a task that was forked in a scope or submitted to an executor. */
public interface ForkedTask extends Wrapper {

    /** Returns the time on the host's clock at which the task was forked, or 0 if no observer receives task events. */
    long forkedAt();

    /** Returns the fork's argument, which is available until the fork finishes. */
    Object argument();

    @Override
    default @Nullable Object wrapped() {
        return argument();
    }

    /**
     * Called on the task's thread when the key function of a per-key limit has thrown. Returns true if the task should run anyway, or false
     * if it should fail with {@code thrown}.
     */
    default boolean runsWithoutKey(Throwable thrown) {
        return false;
    }

    /**
     * Returns the context of the call that this task belongs to. This is the run's context, unless each task is a separate call, as in an
     * executor. In that case, returns null if the task's context was never created.
     */
    default @Nullable ContextNode callContext(ContextNode runContext) {
        return runContext;
    }

    /** Returns the state of the thread that forked or submitted this task. Available until the task finishes. */
    CapturedState callerState();

    /** Returns the state of the caller of {@code task}, which is {@code ofRun} unless the task was forked or submitted. */
    static CapturedState stateOf(Object task, CapturedState ofRun) {
        return task instanceof ForkedTask fork ? fork.callerState() : ofRun;
    }

    /** Adapts {@code options} to a run of forked tasks, so that each fork's argument is treated as its element. */
    static ElementOptions applyTo(ElementOptions options) {
        return options.withElementExtractor(fork -> ((ForkedTask) fork).argument());
    }
}
