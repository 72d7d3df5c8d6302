package dev.braid.internal.executor;

import dev.braid.internal.fanin.FanIn;
import org.jspecify.annotations.Nullable;

/** Fan-in of an executor: completes each task's future with its outcome. No failure cancels the run. */
final class TaskFanIn extends FanIn<@Nullable Object, @Nullable Object> {

    /**
     * A placeholder for the result of a task that was removed before it started. The code that removed the task is responsible for the
     * task's future.
     */
    static final Object REMOVED = new Object();

    @Override
    public void onSucceeded(Object task, long index, @Nullable Object value) {
        if (value != REMOVED) {
            ((SubmittedTask) task).succeed(value);
        }
    }

    @Override
    public boolean publishes(Object task, Throwable failure) {
        return true;
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        ((SubmittedTask) task).fail(failure);
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        ((SubmittedTask) task).fail(thrown == null ? cause : thrown);
    }

    @Override
    public @Nullable Object result() {
        return null;
    }
}
