package dev.braid.internal.fanin;

import org.jspecify.annotations.Nullable;

/**
 * The fan-in for a single task's nested run. It keeps the task's result even if the run is cancelled. Read only after the run is joined.
 */
public final class SingleResultFanIn<V extends @Nullable Object> extends FanIn<V, V> {

    private boolean hasResult;
    private @Nullable V result;

    @Override
    public void onSucceeded(Object task, long index, V value) {
        result = value;
        hasResult = true;
    }

    public boolean hasResult() {
        return hasResult;
    }

    @Override
    @SuppressWarnings("NullAway") // the task's own result, which is null only if V allows it
    public V result() {
        return result;
    }
}
