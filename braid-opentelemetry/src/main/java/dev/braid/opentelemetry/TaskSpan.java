package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.RetriesExhaustedException;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Observes a task and records the task's span, if any. */
final class TaskSpan implements Observer.OfTask {

    private final RunSpan run;
    private final Task task;
    private final long startedAt;
    private final LazySpan span;

    /** The context in which the task function runs. The task's thread sets it before the first attempt. */
    private Context context;

    /**
     * Failed attempts whose spans are still open. Up to two concurrent attempts add to this list while synchronized on this object. The
     * task's thread reads the list after joining those attempts.
     */
    private @Nullable List<FailedAttempt> failedAttempts;

    /** Whether the task was hedged. Written by the hedge's thread, which is joined before the task finishes. */
    private volatile boolean hedged;

    /** Set by the task's thread if the task returns a result that the retry policy rejected. */
    private @Nullable RetriesExhaustedException exhaustion;

    // These fields are set when the task finishes. The outcome is kept only if the task has no span yet and may still get one.
    private long endedAt;
    private @Nullable Outcome<?> outcome;

    private TaskSpan(RunSpan run, Task task, Function<LazySpan, Context> context) {
        this.run = run;
        this.task = task;
        this.startedAt = run.clock().now();
        this.span = new LazySpan(run.span(), this::builder);
        this.context = context.apply(span);
    }

    /** Observes a task that has a span from the start. */
    static TaskSpan eager(RunSpan run, Task task) {
        return new TaskSpan(run, task, span -> run.context().with(span.getOrStart()));
    }

    /** Observes a task that gets a span only if one is needed. */
    static TaskSpan lazy(RunSpan run, Task task) {
        return new TaskSpan(run, task, run::contextWith);
    }

    private SpanBuilder builder() {
        run.countTaskSpan();
        return run.builder(run.taskName(), run.context(), startedAt)
                .setSpanKind(run.tracing().taskKind())
                .setAttribute(SpanNames.RUN_NAME, task.run().name())
                .setAttribute(SpanNames.TASK_INDEX, task.index())
                .setAttribute(SpanNames.TASK_WAIT, seconds(task.waited()));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    long elapsedNanos() {
        return endedAt - startedAt;
    }

    @Override
    public void optional() {
        context = FailureSeverity.handled(context);
    }

    @Override
    public Propagator.Restore enter() {
        return OtelContext.makeCurrent(run.tracing(), context, span, run.span());
    }

    @Override
    public Observer.OfAttempt attemptStarted(Attempt attempt) {
        return new AttemptSpan(run, this, attempt);
    }

    @Override
    public void hedged(Duration after) {
        hedged = true;
    }

    /** Keeps the span of a failed attempt open until Braid knows whether another attempt will follow. */
    synchronized void attemptFailed(FailedAttempt attempt) {
        if (failedAttempts == null) {
            failedAttempts = new ArrayList<>(2);
        }
        failedAttempts.add(attempt);
    }

    @Override
    public void retried(Outcome<?> attempt, Duration backOff) {
        endFailedAttempts(null);
    }

    @Override
    public void exhausted(RetriesExhaustedException reason) {
        exhaustion = reason;
        run.countExhausted();
    }

    private void endFailedAttempts(@Nullable Throwable failure) {
        if (failedAttempts != null) {
            failedAttempts.forEach(attempt -> attempt.end(run.events(), failure, FailureSeverity.in(context)));
            failedAttempts = null;
        }
    }

    @Override
    public void stuck(Duration late, List<StackTraceElement> stack) {
        Span started = span.getOrStartUnlessClosed();
        if (started == null) {
            return;
        }
        started.setAttribute(SpanNames.TASK_STUCK, true);
        Attributes attributes = Attributes.of(
                SpanNames.LATE,
                seconds(late),
                SpanNames.STACK,
                stack.stream().map(frame -> "\tat " + frame).collect(Collectors.joining("\n")));
        run.events().event(SpanNames.TASK_STUCK_EVENT, Severity.WARN, run.context().with(started), started, attributes, run.clock().now());
    }

    @Override
    public void ended(Outcome<?> ending, Duration elapsed) {
        endedAt = run.clock().now();
        endFailedAttempts(ending instanceof Outcome.Failure<?>(var failure, _) ? failure : null);
        span.close();
        boolean isError = exhaustion != null || ending instanceof Outcome.Failure<?>;
        if (span.isStarted() || (isError && run.budget().takeFailureSpan())) {
            end(ending);
        } else {
            // Drop the result, so that this object does not keep it in memory.
            outcome = ending instanceof Outcome.Success<?> success ? new Outcome.Success<>("", success.attempts()) : ending;
            run.budget().offer(this);
        }
    }

    /** Records a span for a task that finished without one but turned out to be among the slowest. */
    void recordSlow() {
        if (outcome != null) {
            end(outcome);
        }
    }

    private void end(Outcome<?> ending) {
        Span started = span.getOrStart();
        try {
            if (ending.attempts() > 1) {
                started.setAttribute(SpanNames.TASK_ATTEMPTS, (long) ending.attempts());
            }
            Context contextWithSpan = run.context().with(started);
            SpanOutcome.mark(run, contextWithSpan, started, ending, endedAt);
            if (ending instanceof Outcome.Failure<?>(var failure, _)) {
                run.events().exception(SpanNames.TASK_EXCEPTION, FailureSeverity.in(context), contextWithSpan, started, failure, endedAt);
            } else if (exhaustion != null) { // log only a warning, because the caller gets the result and may handle it
                SpanOutcome.recordFailure(run, started, exhaustion);
                run.events().exception(SpanNames.TASK_EXCEPTION, Severity.WARN, contextWithSpan, started, exhaustion, endedAt);
            }
        } finally {
            started.end(endedAt, TimeUnit.NANOSECONDS);
        }
    }

    // Methods used by AttemptSpan

    /** Returns the context in which the function runs. */
    Context context() {
        return context;
    }

    LazySpan span() {
        return span;
    }

    boolean isHedged() {
        return hedged;
    }
}
