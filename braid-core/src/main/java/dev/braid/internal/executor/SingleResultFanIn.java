package dev.braid.internal.executor;

import dev.braid.internal.fanin.FanIn;
import org.jspecify.annotations.Nullable;

/** Fan-in of the nested run of one task. Keeps its result even if the run is cancelled. Read after the join. */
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
