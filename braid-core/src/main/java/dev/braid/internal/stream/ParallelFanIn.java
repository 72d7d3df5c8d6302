package dev.braid.internal.stream;

import dev.braid.Outcome;
import dev.braid.internal.fanin.Window;
import org.jspecify.annotations.Nullable;

/**
 * The fan-in of a parallel stage, which buffers results for a single reader in input or completion order. After cancellation, completed
 * results can still be taken. If results are read in input order, reading stops at the first missing result.
 */
sealed class ParallelFanIn extends BufferingFanIn<Object> permits OrderedFailureFanIn {

    private final ParallelStageSpec stage;
    private final ParallelStageSpec.@Nullable Arrival arrival;

    ParallelFanIn(Window window, ParallelStageSpec stage) {
        super(window, stage.ordered());
        this.stage = stage;
        this.arrival = stage.arrival();
    }

    @Override
    public void onSucceeded(Object task, long index, Object result) {
        Object value = stage.results().onSucceeded(task, result);
        var withTask = stage.withTask();
        if (arrival != null) {
            put(index, arrival.mapSuccess(value, control().attempts()));
        } else {
            put(index, withTask == null ? value : withTask.apply(task, new Outcome.Success<>(value, control().attempts())));
        }
    }

    @Override
    public boolean isOptional(Object task) {
        return arrival != null;
    }

    @Override
    public boolean deliversFailures() {
        return arrival != null;
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        var withTask = stage.withTask();
        if (arrival != null) {
            put(index, arrival.mapFailure(task, failure, control().attempts()));
        } else if (!control().tolerates(failure)) {
            control().fail(failure);
        } else if (withTask != null) {
            put(index, withTask.apply(task, new Outcome.Failure<>(failure, control().attempts())));
        } else {
            stage.results().onOmitted(task);
            onTolerated(index);
        }
    }

    @Override
    public void onIdle() {
        stage.idle().run();
    }
}
