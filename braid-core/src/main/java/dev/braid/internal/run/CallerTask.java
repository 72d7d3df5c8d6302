package dev.braid.internal.run;

import dev.braid.Outcome;
import dev.braid.internal.observe.TaskObservation;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Counts and reports the work that a run's caller does itself as the run's only task. The worker only holds the task's counts and events.
 * It is not part of the crew, which must never interrupt or reset a thread that it does not own.
 */
public final class CallerTask {

    final Thread thread = Thread.currentThread();
    final TaskWorker worker;
    private final TaskListener listener;

    CallerTask(TaskWorker worker, TaskListener listener) {
        this.worker = worker;
        this.listener = listener;
    }

    /** Calls {@code body} with the thread state that observers set, such as the current span. */
    public @Nullable Object call(Callable<?> body) throws Exception {
        listener.taskStarted(worker, body, 0);
        TaskObservation observation = worker.observation();
        return observation == null ? body.call() : observation.<@Nullable Object>call(body::call);
    }

    /** Reports how {@link #call} has finished. */
    public void report(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Success<?>) {
            listener.functionReturned(worker, 0);
            worker.countSuccess();
            listener.taskSucceeded(worker, null);
            return;
        }
        listener.functionThrew(worker);
        if (outcome instanceof Outcome.Failure<?>) {
            worker.counts().addFailure();
        } else {
            worker.counts().addCancel();
        }
        listener.taskAborted(worker, 0, outcome);
    }
}
