package dev.braid.internal.run;

import dev.braid.internal.crew.WorkerSnapshot;
import dev.braid.internal.observe.TaskObservation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What an observed run records about a worker's current task: its times, its observation and its Flight Recorder event. */
final class TaskRecord {

    /** The task's observation; written by the worker's thread, read by reports and the observers' watchdog. */
    private @Nullable TaskObservation observation;

    /** The task's Flight Recorder event, if tasks are being recorded; used by the worker's thread only. */
    private @Nullable Object flightEvent;

    /** When the task started; written by the worker's thread before {@link #running}. */
    private long startedAt;

    /** When the last task finished; used by the worker's thread only. */
    private long endedAt;

    /** The index of the running task plus one, or 0 if no task is running; written by the worker's thread, read by reports. */
    private volatile long running;

    /** Records that a task has started. */
    void start(long index, long nowNanos) {
        startedAt = nowNanos;
        observation = null;
        running = index + 1;
    }

    /** Records that the task's function has returned or thrown. */
    void stop(long nowNanos) {
        endedAt = nowNanos;
        running = 0;
    }

    /** Returns how long the last task took. */
    Duration elapsed() {
        return Duration.ofNanos(endedAt - startedAt);
    }

    /** Returns when the task in {@code snapshot} started, or the snapshot's own estimate if that task is no longer the recorded one. */
    long startOf(WorkerSnapshot snapshot) {
        return running - 1 == snapshot.index() ? startedAt : snapshot.since();
    }

    @Nullable TaskObservation observation() {
        return observation;
    }

    void setObservation(@Nullable TaskObservation now) {
        observation = now;
    }

    void setFlightEvent(Object event) {
        flightEvent = event;
    }

    @Nullable Object takeFlightEvent() {
        Object event = flightEvent;
        flightEvent = null;
        return event;
    }
}
