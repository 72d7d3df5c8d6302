package dev.braid.internal.fanin;

import org.jspecify.annotations.Nullable;

/** Fan-in of {@code forEach}, and of tasks that pass on their own results: no results, fail-fast. */
public final class NoResultFanIn extends FanIn<@Nullable Object, @Nullable Object> {

    @Override
    public void onSucceeded(Object task, long index, @Nullable Object value) {}

    @Override
    public @Nullable Object result() {
        return null;
    }
}
