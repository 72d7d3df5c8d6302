package dev.braid.property;

import java.util.stream.IntStream;

/** Checks that a call honors its per-key limit and invokes the key function correctly. */
final class KeyChecks {

    private final Call call;
    private final Tree.Bounds bounds;

    /** Whether a thread is in the key function. */
    private boolean busy;

    /** The number of calls to the key function, which is also the index of the next task. */
    private int requestedKeys;

    KeyChecks(Call call, Tree.Bounds bounds) {
        this.call = call;
        this.bounds = bounds;
    }

    /** Records that the key function has been called for {@code task}. */
    void keyRequested(int task) {
        call.require(!busy, "one thread at a time calls the key function");
        call.require(!call.hasReturned(), "P1 the key function is not called after the return");
        call.require(task == requestedKeys++, "the key function is called once for each task, in order", task);
        busy = true;
    }

    /** Records that the key function has returned. */
    void keyReturned() {
        busy = false;
    }

    int requestedKeys() {
        return requestedKeys;
    }

    boolean isBusy() {
        return busy;
    }

    /** Returns whether the tasks of each key have started in order, without gaps. */
    boolean isInOrder() {
        return IntStream.range(0, call.size()).allMatch(task -> !call.hasStarted(task) || isNext(task));
    }

    /** Returns whether the per-key limit allows another task with the same key as {@code task}. */
    boolean hasFreeSlot(int task) {
        return bounds.keys() == 0
                || tasksWithKeyOf(task).filter(other -> call.hasStarted(other) && !call.hasEnded(other)).count() < bounds.perKey();
    }

    /** Returns whether all earlier tasks with the same key as {@code task} have started. */
    boolean isNext(int task) {
        return bounds.keys() == 0 || tasksWithKeyOf(task).allMatch(other -> other >= task || call.hasStarted(other));
    }

    /** Checks that {@code task} does not follow a task with the same key whose failure has stopped the run. */
    void requireNoEarlierFailure(int task) {
        boolean isPredictable = !call.run().form().isQuorum() && call.isOrderObservable() && !call.completions().isToleranceUnknown();
        if (bounds.keys() != 0 && bounds.perKey() == 1 && isPredictable) {
            call.completions().decidingFailure().filter(first -> first.task() >= 0 && call.isBeforeCancel(first)).ifPresent(first ->
                    call.require(bounds.keyOf(first.task()) != bounds.keyOf(task), "P3 no task runs after its key has failed", task));
        }
    }

    private IntStream tasksWithKeyOf(int task) {
        return IntStream.range(0, call.size()).filter(other -> bounds.keyOf(other) == bounds.keyOf(task));
    }
}
