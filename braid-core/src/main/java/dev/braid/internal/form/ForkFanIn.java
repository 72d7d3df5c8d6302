package dev.braid.internal.form;

import dev.braid.internal.fanin.FanIn;
import org.jspecify.annotations.Nullable;

/** The fail-fast fan-in for a scope, which records each task's outcome in its fork. */
public final class ForkFanIn extends FanIn<@Nullable Object, @Nullable Object> {

    @Override
    public void onSucceeded(Object task, long index, @Nullable Object value) {
        fork(task).onSucceeded(value, control().attempts());
        fork(task).announceEnd();
    }

    @Override
    public boolean isOptional(Object task) {
        return fork(task).listener() instanceof PartFork<?> part && part.isOptional();
    }

    @Override
    public boolean publishes(Object task, Throwable failure) {
        return fork(task).tolerates(failure);
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        fork(task).onFailed(failure, control().attempts());
        if (!fork(task).tolerates(failure)) {
            super.onFailed(task, index, failure);
        }
        fork(task).announceEnd(); // notify the listener only after the failure has cancelled the scope
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        try {
            if (thrown == null) {
                fork(task).onDropped(cause);
            } else {
                fork(task).onCancelled(cause, thrown, control().attempts());
            }
            super.onCancelled(task, index, cause, thrown);
        } finally {
            fork(task).announceEnd();
        }
    }

    private static ForkTask<?, ?> fork(Object task) {
        return (ForkTask<?, ?>) task;
    }

    @Override
    public @Nullable Object result() {
        return null;
    }
}
