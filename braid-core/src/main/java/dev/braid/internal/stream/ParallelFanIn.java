package dev.braid.internal.stream;

import dev.braid.internal.fanin.Window;

/**
 * The fan-in of a parallel stage, which buffers results for a single reader in input or completion order. After cancellation, completed
 * results can still be taken. If results are read in input order, reading stops at the first missing result.
 */
sealed class ParallelFanIn extends BufferingFanIn<Object> permits OrderedFailureFanIn {

    private final StageInput.Upstream upstream;
    private final StageDelivery delivery;
    final StageOutput.ResultTracking results;

    ParallelFanIn(Window window, StageInput input, StageOutput output) {
        super(window, output.delivery().isOrdered());
        this.upstream = input.upstream();
        this.delivery = output.delivery();
        this.results = output.results();
    }

    @Override
    public void onSucceeded(Object task, long index, Object result) {
        put(index, delivery.ofResult(task, results.onSucceeded(task, result), control()));
    }

    @Override
    public boolean isOptional(Object task) {
        return delivery.includesAllFailures();
    }

    @Override
    public boolean deliversFailures() {
        return delivery.includesAllFailures();
    }

    @Override
    public boolean publishes(Object task, Throwable failure) {
        return delivery.includesAllFailures();
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        if (!delivery.includesAllFailures() && !control().tolerates(failure)) {
            control().fail(failure);
            return;
        }
        Object element = delivery.ofFailure(task, failure, control());
        if (element == null) {
            results.onOmitted(task);
            onTolerated(index);
        } else {
            put(index, element);
        }
    }

    @Override
    public void onIdle() {
        upstream.onIdle();
    }
}
