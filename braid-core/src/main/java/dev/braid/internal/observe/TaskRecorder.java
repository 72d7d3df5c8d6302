package dev.braid.internal.observe;

import dev.braid.Observer.Run;
import dev.braid.Outcome;
import dev.braid.internal.flight.Flight;
import dev.braid.internal.flight.TaskEvent;
import dev.braid.internal.text.SafeText;

/**
 * Records the tasks of one run as events of the Flight Recorder. It is no observer, because nearly all tasks are shorter than the events'
 * threshold and should cost little. Use this class only while the recorder {@linkplain Flight records} tasks.
 */
public final class TaskRecorder {

    private final Run run;

    TaskRecorder(Run run) {
        this.run = run;
    }

    /** Returns the event of a task that begins now, for {@link #end}. */
    public Object begin(long waitedNanos) {
        return TaskEvent.start(waitedNanos);
    }

    /** Ends a task, and records it if it has taken long enough. */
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
