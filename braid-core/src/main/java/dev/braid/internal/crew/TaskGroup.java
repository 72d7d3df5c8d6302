package dev.braid.internal.crew;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** A group of tasks with consecutive indices. One thread pulls the whole group, but any thread may claim and run the tasks. */
final class TaskGroup implements IndexedTasks {

    private static final VarHandle SIZE;

    static {
        try {
            SIZE = MethodHandles.lookup().findVarHandle(TaskGroup.class, "size", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final long first;
    private final @Nullable Object[] tasks;

    /** How many tasks there are so far; written by the pulling thread, with release semantics, after each task. */
    private int size;

    /** Creates an empty group whose first task has index {@code first}. */
    TaskGroup(long first, int capacity) {
        this.first = first;
        this.tasks = new Object[capacity];
    }

    /** Called by the pulling thread only. */
    boolean isFull() {
        return size == tasks.length;
    }

    /** Called by the pulling thread only. */
    int size() {
        return size;
    }

    /** Returns the index after the last task. */
    long end() {
        return first + (int) SIZE.getAcquire(this);
    }

    /** Adds a task. Called by the pulling thread only. */
    void add(Object task) {
        int at = size;
        tasks[at] = task;
        SIZE.setRelease(this, at + 1);
    }

    @Override
    public @Nullable Object get(long index) {
        long at = index - first;
        return at >= 0 && at < tasks.length ? tasks[(int) at] : null;
    }

    @Override
    public void forget(long index) {
        tasks[(int) (index - first)] = null;
    }
}
