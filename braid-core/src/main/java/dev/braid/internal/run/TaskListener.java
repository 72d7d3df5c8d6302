package dev.braid.internal.run;

import dev.braid.Outcome;
import org.jspecify.annotations.Nullable;

/** Is told when each task of a run starts and ends, in the task's thread. A plain run has {@link #NONE}. */
interface TaskListener {

    TaskListener NONE = new TaskListener() {};

    /** The task's function is about to be called. */
    default void taskStarted(TaskWorker worker, Object task, long index) {}

    /** The function has returned. The fan-in gets the value next, and the time of a collector is not the task's. */
    default void functionReturned(TaskWorker worker, long index) {}

    /** The function has thrown. */
    default void functionThrew(TaskWorker worker) {}

    /** The value is recorded, and no interrupt for this task can arrive anymore. */
    default void taskSucceeded(TaskWorker worker, @Nullable Object value) {}

    /** The failure or cancellation is recorded, and no interrupt for this task can arrive anymore. */
    default void taskAborted(TaskWorker worker, long index, Outcome<?> outcome) {}
}
