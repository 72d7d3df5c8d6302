package dev.braid.internal.crew;

/**
 * A snapshot of what a worker's thread is doing.
 *
 * @param epoch the worker's epoch, which changes when the thread moves on to other work
 * @param index the index of the current task
 * @param since the approximate start time of the task on the host's clock; never later than the actual start, and earlier by at most the
 *     duration of a few short tasks
 * @param claims whether the thread is claiming a task rather than running one
 * @param cancelled whether the current task was cancelled
 */
public record WorkerSnapshot(Thread thread, long epoch, long index, long since, boolean claims, boolean cancelled) {}
