package dev.braid.cli.view;

import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.cli.input.Job;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedProcess.Failure;
import dev.braid.cli.trace.EndedRun;
import dev.braid.view.internal.model.RecordedAttempt;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.TaskTotal;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Translates the library's task events into job events for a recorder. A job is named after its input, and counts as failed if its process
 * failed or could not be started. A job that was never attempted counts as not run, and one whose run stopped before its retry counts as
 * cancelled.
 */
final class JobObserver implements Observer {

    /** The job that the current thread is running. */
    private static final ThreadLocal<@Nullable ObservedJob> CURRENT = new ThreadLocal<>();

    private final Recorder recorder;
    private final Supplier<TaskTotal> total;
    private final LongSupplier skippedFailures;

    /** Set before the first task begins. */
    private volatile @Nullable ObservedRun run;

    /** Set before the first task begins. */
    private volatile LongPredicate hasAttemptsLeft = _ -> false;

    JobObserver(Recorder recorder, Supplier<TaskTotal> total, LongSupplier skippedFailures) {
        this.recorder = recorder;
        this.total = total;
        this.skippedFailures = skippedFailures;
    }

    @Override
    public OfRun observe(Run begun) {
        RecordedRun recorded = recorder.observe(begun);
        recorded.setTotal(total);
        var observed = new ObservedRun(recorded);
        run = observed;
        return observed;
    }

    void watchRetries(LongPredicate hasAttemptsLeft) {
        this.hasAttemptsLeft = hasAttemptsLeft;
    }

    /** Records that the current job's process is about to start. */
    void processStarting() {
        ObservedJob job = CURRENT.get();
        if (job != null) {
            job.begin();
        }
    }

    /** Records which cluster member ran the current job. */
    void ranAt(String member) {
        ObservedJob job = CURRENT.get();
        if (job != null) {
            job.recorded.ranAt(member);
        }
    }

    /**
     * Records that the current job's process has exited or could not be started. If the job is retried, the last attempt determines its
     * outcome.
     */
    void processEnded(EndedProcess process) {
        ObservedJob job = CURRENT.get();
        if (job != null) {
            job.finish(process);
        }
    }

    /** Records a job that failed in an earlier run as a task that takes no time. */
    void failedEarlier(Job job, Outcome<?> failure) {
        RecordedRun recorded = Objects.requireNonNull(run).recorded;
        String text = job.content().toString();
        recorded.taskStarted(new Task(recorded.run(), job.number(), Duration.ZERO), text, () -> text).ended(failure, Duration.ZERO);
    }

    /** Records the final outcome of the run. */
    void runEnded(EndedRun ended) {
        ObservedRun observed = run;
        if (observed != null && observed.summary != null) {
            Optional<Throwable> cause = ended.reason().isEmpty() ? Optional.empty() : Optional.of(new StopReason(ended.reason()));
            observed.recorded.ended(new Summary(
                    ended.succeeded(), ended.failed() + skippedFailures.getAsLong(), ended.cancelled(), ended.notStarted(),
                    observed.summary.elapsed(), ended.reportedEnd(), cause));
        }
    }

    private final class ObservedRun implements OfRun {

        private final RecordedRun recorded;

        /** The library's summary of the run. Accessed only by the thread that runs the command. */
        private @Nullable Summary summary;

        ObservedRun(RecordedRun recorded) {
            this.recorded = recorded;
        }

        @Override
        public OfTask taskStarted(Task task, Object element, Supplier<String> name) {
            Job job = (Job) element;
            String text = job.content().toString();
            return new ObservedJob(recorded.taskStarted(new Task(task.run(), job.number(), task.waited()), text, () -> text), text);
        }

        @Override
        public void ended(Summary total) {
            summary = total;
        }
    }

    private final class ObservedJob implements OfTask {

        private final RecordedTask recorded;
        private final String text;

        /** Null until a process has exited or failed to start. Accessed only by the task's thread. */
        private @Nullable EndedProcess process;

        // Both are null if the run has no retry policy, and are accessed only by the task's thread. An attempt is recorded only once it
        // tries to start a process, because the run may stop before that.
        private @Nullable Attempt announced;
        private @Nullable RecordedAttempt attempt;

        ObservedJob(RecordedTask recorded, String text) {
            this.recorded = recorded;
            this.text = text;
        }

        void begin() {
            if (announced != null && attempt == null) {
                attempt = recorded.attemptStarted(announced);
            }
            if (attempt == null) {
                recorded.begin();
            } else {
                attempt.begin();
            }
        }

        void finish(EndedProcess ended) {
            begin();
            process = ended;
            if (attempt == null) {
                recorded.finish();
            } else {
                attempt.finish();
            }
        }

        @Override
        public Propagator.Restore enter() {
            recorded.dequeue();
            CURRENT.set(this);
            return CURRENT::remove;
        }

        @Override
        public OfAttempt attemptStarted(Attempt started) {
            announced = started;
            attempt = null;
            return new OfAttempt() {
                @Override
                public Propagator.Restore enter() {
                    return ObservedJob.this.enter();
                }

                @Override
                public void ended(Outcome<?> outcome) {
                    if (attempt != null && process != null) {
                        attempt.ended(toReportedOutcome(process, outcome));
                    }
                }
            };
        }

        @Override
        public void queued(String reason) {
            recorded.queued(reason);
        }

        @Override
        public void retried(Outcome<?> attempt, Duration backoff) {
            recorded.retried(attempt, backoff);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            recorded.dequeue();
            if (process != null) {
                Outcome<?> last = toReportedOutcome(process, outcome);
                boolean awaitsRetry = last instanceof Outcome.Failure<?> && hasAttemptsLeft.test(recorded.index());
                recorded.ended(awaitsRetry ? ProcessFailure.cancelled(process.transcript(), last.attempts()) : last, elapsed);
            }
        }

        private Outcome<?> toReportedOutcome(EndedProcess ended, Outcome<?> outcome) {
            int attempts = Math.max(1, outcome.attempts());
            return switch (ended.result()) {
                case SUCCESS -> new Outcome.Success<>(text, attempts);
                case FAILURE -> {
                    Failure failure = ended.failure().orElseThrow();
                    yield new Outcome.Failure<>(new ProcessFailure(failure.message(), failure.detail(), ended.transcript()), attempts);
                }
                case CANCELLED -> ProcessFailure.cancelled(ended.transcript(), attempts);
            };
        }
    }
}
