package dev.braid.opentelemetry;

import static dev.braid.opentelemetry.Instruments.HEDGE_WON;
import static dev.braid.opentelemetry.Instruments.PART_NAME;
import static dev.braid.opentelemetry.SpanNames.ERROR_TYPE;
import static dev.braid.opentelemetry.SpanNames.RUN_END;
import static dev.braid.opentelemetry.SpanNames.RUN_NAME;
import static dev.braid.opentelemetry.SpanNames.STAGE_NAME;
import static dev.braid.opentelemetry.SpanNames.TASK_OUTCOME;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.RetriesExhaustedException;
import io.opentelemetry.api.common.Attributes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records the metrics of one run. The attributes that its tasks share are built once. */
final class RunMetrics implements OfRun {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Instruments instruments;
    private final Run run;
    private final Function<Throwable, String> errorTypes;

    /**
     * Whether this run updates the count of waiting tasks. True from the start if the number of tasks is known, and otherwise set by any
     * thread that forks a task.
     */
    private volatile boolean waitingCounted;

    private final Attributes attributes;
    private final Attributes succeeded;
    private final Attributes cancelled;

    /** Whether the call returns without an optional part; used only by the thread that finishes the run. */
    private boolean degraded;

    private RunMetrics(Instruments instruments, Run run, Function<Throwable, String> errorTypes) {
        this.instruments = instruments;
        this.run = run;
        this.errorTypes = errorTypes;
        this.waitingCounted = run.tasks().isPresent();
        this.attributes = Attributes.of(RUN_NAME, run.name());
        this.succeeded = Attributes.of(RUN_NAME, run.name(), TASK_OUTCOME, "success");
        this.cancelled = Attributes.of(RUN_NAME, run.name(), TASK_OUTCOME, "cancelled");
    }

    static RunMetrics begin(Instruments instruments, Run run, Function<Throwable, String> errorTypes) {
        RunMetrics metrics = new RunMetrics(instruments, run, errorTypes);
        metrics.initializeCounters();
        instruments.runsActive().add(1, metrics.attributes);
        run.tasks().ifPresent(metrics::addWaiting);
        return metrics;
    }

    /**
     * Initializes the counters to zero. If a series first appeared with the value 1, that first increment would not show as an increase.
     */
    private void initializeCounters() {
        instruments.retries().add(0, attributes);
        instruments.hedges().add(0, hedgeAttributes(true));
        instruments.hedges().add(0, hedgeAttributes(false));
        instruments.tasksStuck().add(0, attributes);
    }

    private Attributes hedgeAttributes(boolean won) {
        return Attributes.of(RUN_NAME, run.name(), HEDGE_WON, won);
    }

    private void addWaiting(long change) {
        instruments.tasksWaiting().add(change, attributes);
    }

    @Override
    public void taskForked() {
        waitingCounted = true;
        addWaiting(1);
    }

    @Override
    public OfTask taskStarted(Task task) {
        if (waitingCounted) {
            addWaiting(-1);
        }
        instruments.taskWaitTime().record(seconds(task.waited()), attributes);
        // Increment this counter last. If an instrument above throws, the task's completion is never reported, so the task would be counted
        // as active forever.
        instruments.tasksActive().add(1, attributes);
        return new TaskMetrics();
    }

    @Override
    public void elementFailed(String stage, Throwable failure) {
        instruments.stageFailures().add(1, Attributes.of(RUN_NAME, run.name(), STAGE_NAME, stage, ERROR_TYPE, errorTypes.apply(failure)));
    }

    @Override
    public void partMissing(String part, Outcome<?> outcome) {
        degraded = true;
        String label = instruments.partLabels().of(run.name(), part);
        instruments.missingParts().add(1, failureAttributes(outcome).toBuilder().put(PART_NAME, label).build());
    }

    @Override
    public void ended(Summary summary) {
        try {
            if (waitingCounted) {
                summary.notStarted().ifPresent(tasks -> addWaiting(-tasks));
            }
        } finally {
            instruments.runsActive().add(-1, attributes);
        }
        instruments.runDuration().record(seconds(summary.elapsed()), runAttributes(summary));
    }

    private Attributes runAttributes(Summary summary) {
        if (degraded) {
            return Attributes.of(RUN_NAME, run.name(), RUN_END, "degraded");
        }
        String end = summary.end().name().toLowerCase(Locale.ROOT);
        return switch (summary.end()) {
            case FAILED, DEADLINE_EXCEEDED ->
                Attributes.of(RUN_NAME, run.name(), RUN_END, end, ERROR_TYPE, errorTypes.apply(summary.cause().orElseThrow()));
            case COMPLETED, SATISFIED, INTERRUPTED, CANCELLED -> Attributes.of(RUN_NAME, run.name(), RUN_END, end);
        };
    }

    private Attributes taskAttributes(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> succeeded;
            case Outcome.Cancelled<?> _ -> cancelled;
            case Outcome.Failure<?>(var exception, _) ->
                Attributes.of(RUN_NAME, run.name(), TASK_OUTCOME, "failure", ERROR_TYPE, errorTypes.apply(exception));
        };
    }

    private Attributes failureAttributes(Outcome<?> outcome) {
        return outcome instanceof Outcome.Failure<?>(var exception, _)
                ? Attributes.of(RUN_NAME, run.name(), ERROR_TYPE, errorTypes.apply(exception))
                : attributes;
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / NANOS_PER_SECOND;
    }

    /** Records the metrics of one task. */
    private final class TaskMetrics implements OfTask {

        /**
         * The number of the last attempt that succeeded. Guarded by this, because a hedge runs concurrently with the original attempt and
         * has the same number.
         */
        private int lastSucceeded;

        /**
         * The attributes to record if the task exhausted its retries and returned a result that the retry policy rejected. Only the task's
         * thread uses this field.
         */
        private @Nullable Attributes exhausted;

        @Override
        public OfAttempt attemptStarted(Attempt attempt) {
            return new OfAttempt() {
                @Override
                public void ended(Outcome<?> outcome) {
                    boolean won = outcome instanceof Outcome.Success && isFirstSuccess(attempt.number());
                    if (attempt.hedge()) {
                        instruments.hedges().add(1, hedgeAttributes(won));
                    }
                }
            };
        }

        private synchronized boolean isFirstSuccess(int attempt) {
            boolean first = lastSucceeded < attempt;
            lastSucceeded = attempt;
            return first;
        }

        @Override
        public void retried(Outcome<?> attempt, Duration backOff) {
            instruments.retries().add(1, failureAttributes(attempt));
        }

        @Override
        public void exhausted(RetriesExhaustedException reason) {
            exhausted = Attributes.of(RUN_NAME, run.name(), TASK_OUTCOME, "success", ERROR_TYPE, errorTypes.apply(reason));
        }

        @Override
        public void stuck(Duration late, List<StackTraceElement> stack) {
            instruments.tasksStuck().add(1, attributes);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            instruments.tasksActive().add(-1, attributes);
            instruments.taskDuration().record(seconds(elapsed), exhausted == null ? taskAttributes(outcome) : exhausted);
        }
    }
}
