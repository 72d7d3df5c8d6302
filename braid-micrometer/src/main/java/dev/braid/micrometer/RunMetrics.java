package dev.braid.micrometer;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.RetriesExhaustedException;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Measures one run. */
final class RunMetrics implements OfRun {

    private final RunMeters meters;
    private final Function<Throwable, String> errorTypes;

    /**
     * Whether waiting tasks are counted: if the number of tasks is known from the start, or from the first fork on. Written by the forking
     * threads.
     */
    private volatile boolean waitingCounted;

    /** Whether the call returns without an optional part; used only by the thread that finishes the run. */
    private boolean degraded;

    private RunMetrics(RunMeters meters, Run run, Function<Throwable, String> errorTypes) {
        this.meters = meters;
        this.errorTypes = errorTypes;
        this.waitingCounted = run.tasks().isPresent();
    }

    static RunMetrics begin(RunMeters meters, Run run, Function<Throwable, String> errorTypes) {
        meters.runsActive.increment();
        run.tasks().ifPresent(meters.waiting::add);
        return new RunMetrics(meters, run, errorTypes);
    }

    @Override
    public void taskForked() {
        waitingCounted = true;
        meters.waiting.increment();
    }

    @Override
    public OfTask taskStarted(Task task) {
        if (waitingCounted) {
            meters.waiting.decrement();
        }
        meters.waitTime.record(task.waited());
        meters.active.increment(); // last: if a meter above throws, the end of the task is not reported, and it must not stay counted
        return new TaskMetrics();
    }

    @Override
    public void elementFailed(String stage, Throwable failure) {
        meters.stageFailures(stage, errorTypes.apply(failure)).increment();
    }

    @Override
    public void partMissing(String part, Outcome<?> outcome) {
        degraded = true;
        meters.missingParts(part, outcome, errorTypes).increment();
    }

    @Override
    public void ended(Summary summary) {
        if (waitingCounted) {
            summary.notStarted().ifPresent(tasks -> meters.waiting.add(-tasks));
        }
        meters.runsActive.decrement();
        (degraded ? meters.degradedRunDuration() : meters.runDuration(summary, errorTypes)).record(summary.elapsed());
    }

    /** Measures one task. */
    private final class TaskMetrics implements OfTask {

        /** The number of the last attempt that succeeded. Guarded by this: a hedge runs beside an attempt and has the same number. */
        private int lastSucceeded;

        /** The error type of a task that returns a rejected result; used by the task's thread only. */
        private @Nullable String exhaustedType;

        @Override
        public OfAttempt attemptStarted(Attempt attempt) {
            return new OfAttempt() {
                @Override
                public void ended(Outcome<?> outcome) {
                    boolean won = outcome instanceof Outcome.Success && isFirstSuccess(attempt.number());
                    if (attempt.hedge()) {
                        (won ? meters.hedgesWon : meters.hedgesLost).increment();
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
            meters.retries(attempt, errorTypes).increment();
        }

        @Override
        public void exhausted(RetriesExhaustedException reason) {
            exhaustedType = errorTypes.apply(reason);
        }

        @Override
        public void stuck(Duration late, List<StackTraceElement> stack) {
            meters.stuck.increment();
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            meters.active.decrement();
            Timer timer = exhaustedType == null ? meters.taskDuration(outcome, errorTypes) : meters.exhaustedTaskDuration(exhaustedType);
            timer.record(elapsed);
        }
    }
}
