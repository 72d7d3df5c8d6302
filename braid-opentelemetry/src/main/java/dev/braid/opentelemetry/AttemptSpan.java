package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Observer.Attempt;
import dev.braid.Outcome;
import dev.braid.Propagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;

/**
 * Observes an attempt and records its span. A first attempt that succeeds without being hedged gets no span, because that span would
 * duplicate the task span. Whether a first attempt needs a span is known only when it finishes, so any spans started during that attempt
 * are children of the task span.
 */
final class AttemptSpan implements Observer.OfAttempt {

    private final RunSpan run;
    private final TaskSpan task;
    private final Attempt attempt;
    private final long startedAt;
    private final LazySpan span;
    private final Context context;

    AttemptSpan(RunSpan run, TaskSpan task, Attempt attempt) {
        this.run = run;
        this.task = task;
        this.attempt = attempt;
        this.startedAt = run.clock().now();
        this.span = new LazySpan(task.span(), this::builder);
        this.context = FailureSeverity.handled(createContext()); // log failures as warnings, because another attempt may succeed
    }

    private boolean isFirst() {
        return attempt.number() == 1 && !attempt.hedge();
    }

    private Context createContext() {
        if (isFirst()) {
            return task.context();
        }
        if (task.span().isStarted() && run.budget().takeAttemptSpan()) {
            return task.context().with(span.getOrStart());
        }
        return run.tracing().isLazy() ? task.context().with(span) : task.context();
    }

    private SpanBuilder builder() {
        return run.builder(run.attemptName(), run.context().with(task.span().getOrStart()), startedAt)
                .setAttribute(SpanNames.RUN_NAME, run.name())
                .setAttribute(SpanNames.ATTEMPT_NUMBER, (long) attempt.number())
                .setAttribute(SpanNames.ATTEMPT_HEDGE, attempt.hedge());
    }

    @Override
    public Propagator.Restore enter() {
        return OtelContext.makeCurrent(run.tracing(), context, isFirst() ? task.span() : span, run.span());
    }

    @Override
    public void ended(Outcome<?> outcome) {
        long now = run.clock().now();
        span.close();
        if (!span.isStarted() && !tryReserveSpan(outcome)) {
            return;
        }
        Span started = span.getOrStart();
        Context contextWithSpan = run.context().with(started);
        if (outcome instanceof Outcome.Failure<?>(var failure, _)) {
            task.attemptFailed(new FailedAttempt(started, contextWithSpan, failure, now));
            SpanOutcome.mark(run, contextWithSpan, started, outcome, now);
            return;
        }
        try {
            SpanOutcome.mark(run, contextWithSpan, started, outcome, now);
        } finally {
            started.end(now, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Returns whether this attempt gets its own span, and if so charges that span to the run's budget. An attempt qualifies if it failed or
     * is one of several attempts, provided that its task has a span.
     */
    private boolean tryReserveSpan(Outcome<?> outcome) {
        boolean differsFromTask = !isFirst() || task.isHedged() || outcome instanceof Outcome.Failure<?>;
        return differsFromTask && task.span().isStarted() && run.budget().takeAttemptSpan();
    }
}
