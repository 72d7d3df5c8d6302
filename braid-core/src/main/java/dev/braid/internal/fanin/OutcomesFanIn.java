package dev.braid.internal.fanin;

import dev.braid.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The fan-in for {@code outcomes}, which lets tasks run to completion and collects one outcome per task, in task order. */
public final class OutcomesFanIn<R extends @Nullable Object> extends FanIn<R, List<Outcome<R>>> {

    /** A placeholder for a cancelled task, until {@link #partialResult} supplies the cancellation cause. */
    private record StoppedTask(Throwable thrown, int attempts) {}

    private final ResultArray outcomes;

    /** The number of tasks; written by any thread that calls {@link #onTaskCountKnown}. */
    private volatile long size;

    public OutcomesFanIn(OptionalLong size) {
        this.outcomes = new ResultArray(size);
    }

    @Override
    public void onSucceeded(Object task, long index, R value) {
        outcomes.set(index, new Outcome.Success<>(value, control().attempts()));
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        outcomes.set(index, new Outcome.Failure<R>(failure, control().attempts()));
        super.onFailed(task, index, failure);
    }

    @Override
    public boolean deliversFailures() {
        return true;
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        if (thrown != null) {
            outcomes.set(index, new StoppedTask(thrown, control().attempts()));
        }
        super.onCancelled(task, index, cause, thrown);
    }

    @Override
    public void discard() {
        outcomes.discard();
    }

    @Override
    public void onTaskCountKnown(long tasks) {
        size = tasks;
    }

    @Override
    public List<Outcome<R>> result() {
        return outcomes.toList(size);
    }

    @Override
    public boolean hasPartialResult() {
        return true;
    }

    @Override
    public List<Outcome<R>> partialResult(long tasks, Throwable cause) {
        var notStarted = new Outcome.Cancelled<R>(cause, Optional.empty());
        outcomes.replaceAll(tasks, outcome -> switch (outcome) {
            case null -> notStarted;
            case StoppedTask(Throwable thrown, int attempts) -> new Outcome.Cancelled<R>(cause, Optional.of(thrown), attempts);
            default -> outcome;
        });
        return outcomes.toList(tasks);
    }

    @Override
    public void forEachValueIn(List<Outcome<R>> result, Consumer<@Nullable Object> action) {
        result.forEach(action);
    }
}
