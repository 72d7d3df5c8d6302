package dev.braid.cli.otlp;

import dev.braid.DeadlineExceededException;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedRun;
import dev.braid.opentelemetry.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.opentelemetry.context.Scope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Traces the run as a child of the span given in the environment. The trace reflects the command's view rather than the library's: a job
 * fails if its process fails, even if the run continues, and the run lasts until its exit status is known.
 */
final class RunObserver implements Observer {

    private static final ContextKey<TracedJob> JOB = ContextKey.named("braid-line");

    private final Tracing tracing;
    private final Context parent;

    /** The reason reported for jobs that the run's timeout cancels; written before the run starts. */
    private volatile String timeoutReason = "";

    /** Set when the run starts. */
    private final AtomicReference<@Nullable TracedRun> run = new AtomicReference<>();

    RunObserver(Tracing tracing, Context parent) {
        this.tracing = tracing;
        this.parent = parent;
    }

    /** Sets the reason to report for jobs that the run's timeout cancels. Must be called before the run starts. */
    void setTimeoutReason(String reason) {
        timeoutReason = reason;
    }

    @Override
    public OfRun observe(Run begun) {
        try (Scope _ = parent.makeCurrent()) {
            TracedRun tracedRun = new TracedRun(tracing.observe(begun), timeoutReason);
            run.set(tracedRun);
            return tracedRun;
        }
    }

    /** Records the result of the current job's process. */
    void processEnded(EndedProcess process) {
        TracedJob job = Context.current().get(JOB);
        if (job != null) {
            job.process = process;
        }
    }

    /** Records the command's result and ends the run's span. */
    void runEnded(EndedRun endedRun, Optional<? extends Span> span) {
        TracedRun tracedRun = run.get();
        if (tracedRun != null) {
            tracedRun.end(endedRun, span);
        }
    }

    /** Keeps the run's span open until the command's result is known. */
    private static final class TracedRun implements OfRun {

        private final OfRun traced;
        private final String timeoutReason;

        /** Set when the library reports that the run has finished. */
        private final AtomicReference<@Nullable Summary> ended = new AtomicReference<>();

        TracedRun(OfRun traced, String timeoutReason) {
            this.traced = traced;
            this.timeoutReason = timeoutReason;
        }

        @Override
        public OfTask taskStarted(Task task) {
            return new TracedJob(this, traced.taskStarted(task));
        }

        @Override
        public void ended(Summary summary) {
            ended.set(summary);
        }

        void end(EndedRun endedRun, Optional<? extends Span> span) {
            Summary summary = ended.get();
            if (summary == null) {
                return;
            }
            failureOfJobs(endedRun).ifPresent(failure -> span.ifPresent(root -> root
                    .setStatus(StatusCode.ERROR, String.valueOf(failure.getMessage()))
                    .setAttribute(AttributeNames.ERROR_TYPE, CommandFailure.type(failure))));
            traced.ended(new Summary(
                    endedRun.succeeded(), endedRun.failed(), endedRun.cancelled(), endedRun.notStarted(), summary.elapsed(), endedRun.end(), cause(endedRun)));
        }

        /**
         * Returns the run's failure if failed jobs caused it. Their spans already record the exceptions, so the run's span needs only an
         * error status.
         */
        private static Optional<CommandFailure> failureOfJobs(EndedRun endedRun) {
            return switch (endedRun.end()) {
                case COMPLETED -> Optional.of(String.valueOf(endedRun.status()))
                        .filter(_ -> endedRun.status() != 0)
                        .map(status -> CommandFailure.ofRun(status, "exit status " + status));
                case FAILED -> endedRun.decisiveFailure()
                        .flatMap(process -> process.failure().map(failure -> CommandFailure.ofJob(process.lineNumber(), failure)));
                default -> Optional.empty();
            };
        }

        /** Returns the reason why the run was stopped, or empty if it completed or a failed job stopped it. */
        private static Optional<Throwable> cause(EndedRun endedRun) {
            return switch (endedRun.end()) {
                case COMPLETED, SATISFIED -> Optional.empty();
                case DEADLINE_EXCEEDED -> Optional.of(CommandFailure.ofRun("timeout", endedRun.reason()));
                case INTERRUPTED, CANCELLED -> Optional.of(new Stopped(endedRun.reason()));
                case FAILED -> failureOfJobs(endedRun).isPresent()
                        ? Optional.empty()
                        : Optional.of(CommandFailure.ofRun(String.valueOf(endedRun.status()), endedRun.reason()));
            };
        }
    }

    /** Traces one job, and takes its outcome from its process. */
    private static final class TracedJob implements OfTask {

        private final TracedRun run;
        private final OfTask traced;

        /** The job's most recently finished process, or null if there is none yet. Accessed only by the job's thread. */
        private @Nullable EndedProcess process;

        TracedJob(TracedRun run, OfTask traced) {
            this.run = run;
            this.traced = traced;
        }

        @Override
        @SuppressWarnings("MustBeClosedChecker") // the returned Restore closes the scope
        public Propagator.Restore enter() {
            Propagator.Restore outer = traced.enter();
            Scope inner = Context.current().with(JOB, this).makeCurrent();
            return () -> {
                inner.close();
                outer.restore();
            };
        }

        /** Runs all attempts within the job's span, whose attributes describe the last attempt. */
        @Override
        public OfAttempt attemptStarted(Attempt attempt) {
            return new OfAttempt() {
                @Override
                public Propagator.Restore enter() {
                    return TracedJob.this.enter();
                }
            };
        }

        @Override
        public void queued(String reason) {
            traced.queued(reason);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            traced.ended(toReportedOutcome(outcome), elapsed);
        }

        /**
         * Returns the outcome as the command reports it. The library's outcome can differ, for example if the task is cancelled after its
         * process has exited.
         */
        private Outcome<?> toReportedOutcome(Outcome<?> outcome) {
            EndedProcess endedProcess = process;
            int attempts = Math.max(1, outcome.attempts());
            if (endedProcess == null) {
                return outcome instanceof Outcome.Cancelled<?>(var cause, _, _) ? cancelled(cause, attempts) : outcome;
            }
            return switch (endedProcess.result()) {
                case SUCCESS -> new Outcome.Success<>(endedProcess, attempts);
                case CANCELLED -> cancelled(outcome instanceof Outcome.Cancelled<?>(var cause, _, _) ? cause : null, attempts);
                case FAILURE -> new Outcome.Failure<>(
                        CommandFailure.ofJob(endedProcess.lineNumber(), endedProcess.failure().orElseThrow()), attempts);
            };
        }

        /** Replaces the library's cancellation message, which may quote the input of the failed job. */
        private Outcome<?> cancelled(@Nullable Throwable cause, int attempts) {
            String reason = cause instanceof DeadlineExceededException ? run.timeoutReason : "the run was stopped";
            return new Outcome.Cancelled<>(new Stopped(reason), Optional.empty(), attempts);
        }
    }
}
