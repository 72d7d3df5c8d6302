package dev.braid.internal.run;

import dev.braid.Outcome;
import org.jspecify.annotations.Nullable;

/** A listener that is notified on each task's thread when the task starts and finishes. An unobserved run uses {@link #NONE}. */
interface TaskListener {

    TaskListener NONE = new TaskListener() {};

    /** Called just before the task's function. */
    default void taskStarted(TaskWorker worker, Object task, long index) {}

    /** Called when the function has returned, before the fan-in gets the value, so that collector time does not count as task time. */
    default void functionReturned(TaskWorker worker, long index) {}

    /** Called when the function has thrown. */
    default void functionThrew(TaskWorker worker) {}

    /** Called once the value is recorded and no interrupt for this task can arrive anymore. */
    default void taskSucceeded(TaskWorker worker, @Nullable Object value) {}

    /** Called once the failure or cancellation is recorded and no interrupt for this task can arrive anymore. */
    default void taskAborted(TaskWorker worker, long index, Outcome<?> outcome) {}
}
