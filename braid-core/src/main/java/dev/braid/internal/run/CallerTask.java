package dev.braid.internal.run;

import dev.braid.Outcome;
import dev.braid.internal.observe.TaskObservation;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Represents work that the caller executes on its own thread. This work is counted and reported as the run's only task. The worker only
 * holds the task's counts and events. The worker is not part of the crew, because the crew must never interrupt or reset a thread that it
 * does not own.
 */
public record CallerTask(Thread thread, TaskWorker worker, TaskListener listener) {

    /** Calls {@code body} with the thread state that observers set, such as the current span. */
    public @Nullable Object call(Callable<?> body) throws Exception {
        listener.taskStarted(worker, body, 0);
        TaskObservation observation = worker.observation();
        return observation == null ? body.call() : observation.<@Nullable Object>call(body::call);
    }

    /** Reports the outcome of {@link #call}. */
    public void report(Outcome<?> outcome) {
        switch (outcome) {
            case Outcome.Success<?> _ -> worker.countSuccess();
            case Outcome.Failure<?> _ -> worker.counts().addFailure();
            case Outcome.Cancelled<?> _ -> worker.counts().addCancel();
        }
        // Despite their names, these two methods handle any outcome. Only the crew needs the separate fast path for successes.
        listener.functionThrew(worker);
        listener.taskAborted(worker, 0, outcome);
    }
}
