package dev.braid.internal.executor;

import dev.braid.internal.fanin.FanIn;
import org.jspecify.annotations.Nullable;

/**
 * The fan-in for a single task's nested run. It keeps the task's result even if the run is cancelled. Read only after the run is joined.
 */
final class SingleResultFanIn<V extends @Nullable Object> extends FanIn<V, V> {

    private boolean hasResult;
    private @Nullable V result;

    @Override
    public void onSucceeded(Object task, long index, V value) {
        result = value;
        hasResult = true;
    }

    boolean hasResult() {
        return hasResult;
    }

    @Override
    @SuppressWarnings("NullAway") // the task's own result, which is null only if V allows it
    public V result() {
        return result;
    }
}
