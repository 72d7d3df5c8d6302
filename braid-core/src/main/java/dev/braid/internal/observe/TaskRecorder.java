package dev.braid.internal.observe;

import dev.braid.Observer.Run;
import dev.braid.Outcome;
import dev.braid.internal.flight.Flight;
import dev.braid.internal.flight.TaskEvent;
import dev.braid.internal.text.SafeText;

/**
 * Records the tasks of one run as Flight Recorder events. This class is not an observer, in order to keep the overhead low for tasks that
 * are shorter than the event threshold. Nearly all tasks are that short. Use this class only if {@link Flight} reports that tasks are being
 * recorded.
 */
public final class TaskRecorder {

    private final Run run;

    TaskRecorder(Run run) {
        this.run = run;
    }

    /** Starts timing a task, and returns the event to pass to {@link #end}. */
    public Object begin(long waitedNanos) {
        return TaskEvent.start(waitedNanos);
    }

    /** Stops timing a task, and records the event if the task's duration exceeded the event threshold. */
    public void end(Object begun, long index, Outcome<?> outcome) {
        TaskEvent event = (TaskEvent) begun;
        if (!event.finish()) {
            return;
        }
        if (outcome instanceof Outcome.Failure<?>(var exception, _)) {
            event.setFailure(exception.getClass(), SafeText.message(exception));
        }
        event.record(
                run.name() + "/" + index,
                run.name(),
                run.id(),
                index,
                switch (outcome) {
                    case Outcome.Success<?> _ -> "succeeded";
                    case Outcome.Failure<?> _ -> "failed";
                    case Outcome.Cancelled<?> _ -> "cancelled";
                },
                outcome.attempts());
    }
}
