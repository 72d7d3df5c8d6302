package dev.braid.internal.fanin;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The fail-fast fan-in for {@code map}: collects all results in task order. */
public final class ListFanIn<V extends @Nullable Object, R extends @Nullable Object> extends FanIn<V, List<R>> {

    private final ResultArray results;
    private final ResultMapper<V, R> mapper;

    /** The number of tasks; written by any thread that calls {@link #onTaskCountKnown}. */
    private volatile long size;

    /** Whether a tolerated failure left a gap in the results; written by the failed task's thread. */
    private volatile boolean gaps;

    public ListFanIn(OptionalLong size, ResultMapper<V, R> mapper) {
        this.results = new ResultArray(size);
        this.mapper = mapper;
    }

    /** Returns a fan-in whose results are the values of the tasks. */
    public static <V extends @Nullable Object> ListFanIn<V, V> of(OptionalLong size) {
        return new ListFanIn<>(size, ResultMapper.values());
    }

    @Override
    public void onSucceeded(Object task, long index, V value) {
        results.set(index, mapper.toResult(task, value));
    }

    @Override
    protected void onTolerated(long index) {
        results.set(index, ResultArray.ABSENT);
        gaps = true;
    }

    @Override
    public void discard() {
        results.discard();
    }

    @Override
    public void onTaskCountKnown(long tasks) {
        size = tasks;
    }

    @Override
    public List<R> result() {
        return results.toList(gaps ? results.closeGaps(size) : size);
    }

    @Override
    public void forEachValueIn(List<R> result, Consumer<@Nullable Object> action) {
        result.forEach(element -> action.accept(mapper.toValue(element)));
    }
}
