package dev.braid.internal.run;

import dev.braid.Outcome;
import dev.braid.internal.observe.TaskObservation;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Counts and reports the work that a run's caller does itself as the run's only task. The worker only holds the task's counts and events.
 * It is not part of the crew, which must never interrupt or reset a thread that it does not own.
 */
public record CallerTask(Thread thread, TaskWorker worker, TaskListener listener) {

    /** Calls {@code body} with the thread state that observers set, such as the current span. */
    public @Nullable Object call(Callable<?> body) throws Exception {
        listener.taskStarted(worker, body, 0);
        TaskObservation observation = worker.observation();
        return observation == null ? body.call() : observation.<@Nullable Object>call(body::call);
    }

    /** Reports how {@link #call} has finished. */
    public void report(Outcome<?> outcome) {
        switch (outcome) {
            case Outcome.Success<?> _ -> worker.countSuccess();
            case Outcome.Failure<?> _ -> worker.counts().addFailure();
            case Outcome.Cancelled<?> _ -> worker.counts().addCancel();
        }
        listener.functionThrew(worker); // these two calls report any outcome; only the crew needs a faster path for successes
        listener.taskAborted(worker, 0, outcome);
    }
}
