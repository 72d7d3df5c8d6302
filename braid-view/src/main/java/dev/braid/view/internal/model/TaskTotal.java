package dev.braid.view.internal.model;

/**
 * The number of tasks in a run.
 *
 * @param count the number of tasks known so far
 * @param isFinal whether all tasks are known
 */
public record TaskTotal(long count, boolean isFinal) {

    public TaskTotal minus(long tasks) {
        return new TaskTotal(count - tasks, isFinal);
    }
}
