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
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of the run to a recorder as the command reports them: a line has its own text as a name, has failed if its process has,
 * and did not run if nothing was started for it.
 */
final class JobObserver implements Observer {

    /** The line whose task the thread runs. */
    private static final ThreadLocal<@Nullable LineTask> CURRENT = new ThreadLocal<>();

    private final Recorder recorder;
    private final Supplier<TaskTotal> total;

    /** Set before the first task begins. */
    private volatile @Nullable LineRun run;

    JobObserver(Recorder recorder, Supplier<TaskTotal> total) {
        this.recorder = recorder;
        this.total = total;
    }

    @Override
    public OfRun observe(Run begun) {
        RecordedRun recorded = recorder.observe(begun);
        recorded.setTotal(total);
        var lines = new LineRun(recorded);
        run = lines;
        return lines;
    }

    /** Records that a process of the current line is about to start. */
    void processStarting() {
        LineTask line = CURRENT.get();
        if (line != null) {
            line.begin();
        }
    }

    /** Records which member of a cluster has run the process of the current line. */
    void ranAt(String member) {
        LineTask line = CURRENT.get();
        if (line != null) {
            line.recorded.ranAt(member);
        }
    }

    /** Records the end of the process of the current line, the last one if there are several attempts. */
    void processEnded(EndedProcess process) {
        LineTask line = CURRENT.get();
        if (line != null) {
            line.finish(process);
        }
    }

    /** Records the end of the command. */
    void runEnded(EndedRun ended) {
        LineRun lines = run;
        if (lines != null && lines.summary != null) {
            Optional<Throwable> cause = ended.reason().isEmpty() ? Optional.empty() : Optional.of(new StopReason(ended.reason()));
            lines.recorded.ended(new Summary(
                    ended.succeeded(), ended.failed(), ended.cancelled(), ended.notStarted(), lines.summary.elapsed(), ended.end(), cause));
        }
    }

    private final class LineRun implements OfRun {

        private final RecordedRun recorded;

        /** What the library reports. Written and read by the thread that runs the command. */
        private @Nullable Summary summary;

        LineRun(RecordedRun recorded) {
            this.recorded = recorded;
        }

        @Override
        public OfTask taskStarted(Task task, Object element) {
            Job job = (Job) element;
            String text = job.content().toString();
            return new LineTask(recorded.taskStarted(new Task(task.run(), job.number(), task.waited()), text, () -> text), text);
        }

        @Override
        public void ended(Summary total) {
            summary = total;
        }
    }

    private final class LineTask implements OfTask {

        private final RecordedTask recorded;
        private final String text;

        /** Null until a process has ended. Used by the task's thread alone. */
        private @Nullable EndedProcess process;

        /** The current attempt, if lines are retried. Used by the task's thread alone. */
        private @Nullable RecordedAttempt attempt;

        LineTask(RecordedTask recorded, String text) {
            this.recorded = recorded;
            this.text = text;
        }

        void begin() {
            if (attempt == null) {
                recorded.begin();
            } else {
                attempt.begin();
            }
        }

        void finish(EndedProcess ended) {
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
            RecordedAttempt recordedAttempt = recorded.attemptStarted(started);
            attempt = recordedAttempt;
            return new OfAttempt() {
                @Override
                public Propagator.Restore enter() {
                    return LineTask.this.enter();
                }

                @Override
                public void ended(Outcome<?> outcome) {
                    if (process != null) { // otherwise the run was stopped before anything was started
                        recordedAttempt.ended(toReportedOutcome(process, outcome));
                    }
                }
            };
        }

        @Override
        public void queued(String reason) {
            recorded.queued(reason);
        }

        @Override
        public void retried(Outcome<?> attempt, Duration backOff) {
            recorded.retried(attempt, backOff);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            recorded.dequeue();
            if (process != null) {
                recorded.ended(toReportedOutcome(process, outcome), elapsed);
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
