package dev.braid.property;

import dev.braid.property.Completions.Completion;
import java.util.Optional;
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
                || tasksWithKeyOf(task).filter(other -> call.hasStarted(other) && !call.hasEnded(other)).count() < bounds.slotsPerKey();
    }

    /** Returns whether all earlier tasks with the same key as {@code task} have started. */
    boolean isNext(int task) {
        return bounds.keys() == 0 || tasksWithKeyOf(task).allMatch(other -> other >= task || call.hasStarted(other));
    }

    /** Returns whether the call keeps the elements that it has pulled from the function once it is stopping. */
    boolean withholdsElements() {
        return bounds.isOrdered() || (bounds.keys() != 0 && !call.mayStopEarly());
    }

    /** Checks that under {@code withOrderPer}, the function receives a prefix of each key's elements, of which only the last fails. */
    void functionCalled(int task) {
        boolean isInOrder = !bounds.isOrdered() || tasksWithKeyOf(task).filter(other -> other < task).allMatch(this::hasSucceeded);
        call.require(isInOrder, "an element reaches the function only if all earlier elements with its key have succeeded", task);
    }

    private boolean hasSucceeded(int task) {
        return call.completions().all().stream().anyMatch(end -> end.task() == task && end.thrown() == null);
    }

    /** Returns the failure because of which {@code task} must be skipped if it starts. */
    Optional<Throwable> earlierFailure(int task) {
        boolean applies = bounds.isOrdered() && call.run().form() != Tree.Form.CALL;
        return call.completions().all().stream()
                .filter(end -> applies && end.isFailure() && bounds.keyOf(end.task()) == bounds.keyOf(task))
                .findFirst()
                .map(Completion::thrown);
    }

    private IntStream tasksWithKeyOf(int task) {
        return IntStream.range(0, call.size()).filter(other -> bounds.keyOf(other) == bounds.keyOf(task));
    }
}
