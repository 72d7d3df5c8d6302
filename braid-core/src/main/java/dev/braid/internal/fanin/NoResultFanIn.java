package dev.braid.internal.fanin;

import org.jspecify.annotations.Nullable;

/** The fail-fast fan-in for {@code forEach} and for tasks that deliver their own results. It keeps no results. */
public final class NoResultFanIn extends FanIn<@Nullable Object, @Nullable Object> {

    @Override
    public void onSucceeded(Object task, long index, @Nullable Object value) {}

    @Override
    public @Nullable Object result() {
        return null;
    }
}
