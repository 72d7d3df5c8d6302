package dev.braid.internal.observe;

import dev.braid.Context;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator.Restore;
import dev.braid.RetriesExhaustedException;
import dev.braid.TaskCallable;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the events of one task to the observers of its run. Used by one thread at a time. */
public final class TaskObservation extends ObserverCaller {

    private final Task task;

    /** Each observer's listener for this task. */
    private final OfTask[] listeners;

    /** Each observer's listener for the current attempt; null between attempts, or if attempts are not reported individually. */
    private OfAttempt @Nullable [] attemptListeners;

    /** The outcome of the current attempt; null until the attempt finishes. */
    private @Nullable Outcome<?> attemptOutcome;

    /** Non-null only if the task returns a result that the retry rule has rejected. */
    private @Nullable RetriesExhaustedException exhaustion;

    private final StuckReporter stuckReporter;

    TaskObservation(GuardedObserver[] observers, Task task) {
        super(observers, task.run().name());
        this.task = task;
        this.listeners = new OfTask[observers.length];
        Arrays.fill(listeners, OfTask.NOBODY);
        this.stuckReporter = new StuckReporter(observers, task.run().name());
    }

    /** Reports the start of the task to the run's listeners, each of which returns a listener for the task. */
    void begin(OfRun[] runListeners, Object element, Supplier<String> text) {
        for (int i = 0; i < listeners.length; i++) {
            OfRun run = runListeners[i];
            OfTask listener = query(i, "taskStarted", OfTask.NOBODY, () -> run.taskStarted(task, element, text));
            listeners[i] = listener;
            if (listener instanceof FlatObserverAdapter.FlatTask flat) {
                callIfEnabled(i, flat::begin);
            }
        }
    }

    Task task() {
        return task;
    }

    public void retried(Outcome<?> outcome, Duration backOff) {
        callEach(listeners, listener -> listener.retried(outcome, backOff));
    }

    /**
     * Records that the retry rule rejected the task's result. Observers are notified when the task finishes, after it has released its
     * permits.
     */
    public void recordExhaustion(RetriesExhaustedException reason) {
        exhaustion = reason;
    }

    public void optional() {
        callEach(listeners, OfTask::optional);
    }

    public void keyed(String key) {
        callEach(listeners, listener -> listener.keyed(key));
    }

    public void queued(String reason) {
        callEach(listeners, listener -> listener.queued(reason));
    }

    public void ranAt(String member) {
        callEach(listeners, listener -> listener.ranAt(member));
    }

    /**
     * Reports that the task has finished. If there are several observers, the thread state that was installed around the task's function is
     * installed again for these calls. This lets a metric find the current span to use as an exemplar. Observers that install state are
     * called first. That way a lazily created span has already ended when the metric is recorded, and is not created just for the exemplar.
     */
    public void ended(Outcome<?> outcome, Duration elapsed) {
        endAttempt();
        RetriesExhaustedException reason = exhaustion;
        if (reason != null) {
            exhaustion = null; // do not retain the exception, which references the result
            callEach(listeners, listener -> listener.exhausted(reason));
        }
        if (!maySeveralSetState()) {
            callEach(listeners, listener -> listener.ended(outcome, elapsed));
            return;
        }
        Restore[] restores = enter();
        for (int i = 0; i < listeners.length; i++) {
            if (restores[i] != Restore.NOTHING) {
                reportEnd(i, outcome, elapsed);
            }
        }
        for (int i = 0; i < listeners.length; i++) {
            if (restores[i] == Restore.NOTHING) {
                reportEnd(i, outcome, elapsed);
            }
        }
        restore(restores);
    }

    private void reportEnd(int index, Outcome<?> outcome, Duration elapsed) {
        OfTask listener = listeners[index];
        callIfEnabled(index, () -> listener.ended(outcome, elapsed));
    }

    /** Returns whether more than one observer may set thread state. The Flight Recorder never does. */
    private boolean maySeveralSetState() {
        int last = listeners.length - 1;
        return (observers()[last].isRecorder() ? last : listeners.length) > 1;
    }

    /**
     * Reports that the task is still running after being cancelled. Called on a separate thread, because an observer may block.
     *
     * @param isLate returns whether the task is still running
     * @param late the time since the task was cancelled
     */
    public void stuck(BooleanSupplier isLate, Duration late, List<StackTraceElement> stack) {
        stuckReporter.report(isLate, listeners, listener -> listener.stuck(late, stack));
    }

    /** Waits for any {@link #stuck} calls in progress, and prevents later ones. Called when the task has finished. */
    public void endStuckReports() {
        stuckReporter.end();
    }

    // Attempts. A task's attempts run sequentially, unless the task is hedged. The two attempts of a hedge run as the tasks of a nested
    // run.

    public void attemptStarted(int number) {
        Attempt attempt = new Attempt(number, false);
        OfAttempt[] started = new OfAttempt[listeners.length];
        for (int i = 0; i < started.length; i++) {
            OfTask listener = listeners[i];
            started[i] = query(i, "attemptStarted", OfAttempt.NOBODY, () -> listener.attemptStarted(attempt));
        }
        attemptListeners = started;
    }

    /** Records the attempt's outcome. Observers are notified by {@link #endAttempt}, or when the task finishes. */
    public void recordAttempt(Outcome<?> outcome) {
        attemptOutcome = outcome;
    }

    /** Reports the end of the current attempt, if there is one. */
    public void endAttempt() {
        Outcome<?> outcome = attemptOutcome;
        if (attemptListeners != null && outcome != null) {
            callEach(attemptListeners, listener -> listener.ended(outcome));
        }
        attemptListeners = null;
        attemptOutcome = null;
    }

    /**
     * Returns the observation of a hedge's nested run. The nested run's tasks are reported as attempts of this task.
     *
     * @param number the number of the attempt that is hedged
     * @param delay the time after which the second attempt starts
     * @param context this task's context
     */
    public RunObservation observeHedge(int number, Duration delay, Context context) {
        OfRun[] runListeners = new OfRun[listeners.length];
        for (int i = 0; i < runListeners.length; i++) {
            OfTask listener = listeners[i];
            runListeners[i] = new AttemptsAsTasks(listener, number, delay, context);
        }
        return RunObservation.ofAttempts(this, runListeners);
    }

    private record AttemptsAsTasks(OfTask task, int number, Duration delay, Context context) implements OfRun {

        @Override
        public OfTask taskStarted(Task attempt) {
            boolean hedge = attempt.index() == 1;
            if (hedge) {
                task.hedged(delay);
            }
            OfAttempt listener = task.attemptStarted(new Attempt(number, hedge));
            return new AttemptAsTask(Objects.requireNonNull(listener, "attemptStarted returned null"), task, context);
        }
    }

    private record AttemptAsTask(OfAttempt attempt, OfTask task, Context context) implements OfTask {

        @Override
        public Restore enter() {
            return attempt.enter();
        }

        @Override
        public void queued(String reason) {
            task.queued(reason);
        }

        @Override
        public void ranAt(String member) {
            task.ranAt(member);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            attempt.ended(outcome);
        }

        /**
         * Reports the losing attempt as stuck if only that attempt was cancelled. If the whole task was cancelled, the task is reported
         * separately.
         */
        @Override
        public void stuck(Duration late, List<StackTraceElement> stack) {
            if (!context.isCancelled()) {
                task.stuck(late, stack);
            }
        }
    }

    // Calling the function

    /** Calls the function with the observers' thread state installed. */
    public <R extends @Nullable Object> R call(TaskCallable<? extends R, ?> function) throws Exception {
        Restore[] restores = enter();
        try {
            return function.call();
        } finally {
            restore(restores);
        }
    }

    private Restore[] enter() {
        Restore[] restores = new Restore[listeners.length];
        for (int i = 0; i < restores.length; i++) {
            restores[i] = enter(i);
        }
        return restores;
    }

    private void restore(Restore[] restores) {
        for (int i = restores.length - 1; i >= 0; i--) {
            Restore restore = restores[i];
            if (restore != Restore.NOTHING) {
                callAlways(i, restore::restore);
            }
        }
    }

    private Restore enter(int index) {
        OfAttempt[] attempts = attemptListeners;
        return attempts == null
                ? query(index, "enter", Restore.NOTHING, listeners[index]::enter)
                : query(index, "enter", Restore.NOTHING, attempts[index]::enter);
    }
}
