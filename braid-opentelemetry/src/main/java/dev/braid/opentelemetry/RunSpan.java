package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.RetriesExhaustedException;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Observes a run and records its span. */
final class RunSpan implements Observer.OfRun {

    /** The maximum number of failed elements that are logged for each stage. */
    private static final int LOGGED_PER_STAGE = 10;

    private final Tracing tracing;
    private final Function<Throwable, String> errorTypes;
    private final RunClock clock;
    private final Span span;
    private final Context context;
    private final TasksWithoutSpans tasksWithoutSpans;
    private final SpanBudget budget;
    private final AtomicLong taskSpans = new AtomicLong();
    private final AtomicLong exhausted = new AtomicLong();
    private final Map<String, Long> stageFailures = new ConcurrentHashMap<>();
    private final String name;
    private final String taskName;
    private final String attemptName;
    private final boolean nested;

    /** Whether the call returns a partial result; used only by the thread that finishes the run. */
    private boolean partial;

    /** Whether the call returns without an optional part; used only by the thread that finishes the run. */
    private boolean degraded;

    private RunSpan(Tracing tracing, Run run, Context caller, Function<Throwable, String> errorTypes) {
        this.tracing = tracing;
        this.errorTypes = errorTypes;
        this.clock = tracing.clock();
        this.budget = new SpanBudget(tracing.taskSpans());
        this.name = run.name();
        this.taskName = run.name() + " task";
        this.attemptName = run.name() + " attempt";
        SpanBuilder builder = builder(run.name(), caller, clock.now()).setAttribute(SpanNames.RUN_NAME, run.name());
        run.limit().ifPresent(limit -> builder.setAttribute(SpanNames.RUN_LIMIT, (long) limit));
        run.tasks().ifPresent(tasks -> builder.setAttribute(SpanNames.TASKS, tasks));
        CallSiteFinder.addCallSiteTo(builder);
        this.span = builder.startSpan();
        this.nested = RecordedFailures.isInRun(caller);
        this.context = RecordedFailures.addToContext(caller).with(span);
        this.tasksWithoutSpans = new TasksWithoutSpans(tracing, context, exhausted);
    }

    /** Starts a run's span as a child of the span in {@code caller}, and returns the run's observer. */
    static Observer.OfRun start(Tracing tracing, Run run, Context caller, Function<Throwable, String> errorTypes) {
        RunSpan started = new RunSpan(tracing, run, caller, errorTypes);
        // Even if the run is not sampled, tasks execute in the run's context, so that their spans and outgoing calls are not sampled
        // either.
        return started.span.isRecording() ? started : started.tasksWithoutSpans;
    }

    /** Observes tasks without creating spans for them. They run in the context of the run span instead. */
    private record TasksWithoutSpans(Tracing tracing, Context context, AtomicLong exhausted) implements Observer.OfRun {

        @Override
        public Observer.OfTask taskStarted(Task task) {
            return new TaskWithoutSpan(this, context);
        }
    }

    private static final class TaskWithoutSpan implements Observer.OfTask, Observer.OfAttempt {

        private final TasksWithoutSpans run;
        private Context context;

        TaskWithoutSpan(TasksWithoutSpans run, Context context) {
            this.run = run;
            this.context = context;
        }

        @Override
        public void optional() {
            context = FailureSeverity.handled(context);
        }

        @Override
        public Observer.OfAttempt attemptStarted(Attempt attempt) {
            return new TaskWithoutSpan(run, FailureSeverity.handled(context));
        }

        @Override
        public Propagator.Restore enter() {
            return OtelContext.makeCurrent(run.tracing(), context);
        }

        @Override
        public void exhausted(RetriesExhaustedException reason) {
            run.exhausted().incrementAndGet();
        }
    }

    @Override
    public Observer.OfTask taskStarted(Task task) {
        if (tracing.taskSpans() == Tracing.NO_TASK_SPANS) {
            return tasksWithoutSpans.taskStarted(task);
        }
        return budget.hasSpan(task.index()) ? TaskSpan.eager(this, task) : TaskSpan.lazy(this, task);
    }

    @Override
    public void elementFailed(String stage, Throwable failure) {
        if (stageFailures.merge(stage, 1L, Long::sum) <= LOGGED_PER_STAGE) {
            tracing.events().stageException(stage, context, span, failure, clock.now());
        }
    }

    @Override
    public void partial() {
        partial = true;
    }

    @Override
    public void partMissing(String part, Outcome<?> outcome) {
        degraded = true;
    }

    @Override
    public void ended(Summary summary) {
        long now = clock.now();
        try {
            budget.slowest().forEach(TaskSpan::recordSlow);
            recordSummary(summary, now);
        } finally {
            span.end(now, TimeUnit.NANOSECONDS);
        }
    }

    private void recordSummary(Summary summary, long now) {
        span.setAttribute(SpanNames.SUCCEEDED, summary.succeeded());
        if (exhausted.get() > 0) {
            span.setAttribute(SpanNames.EXHAUSTED, exhausted.get());
        }
        span.setAttribute(SpanNames.FAILED, summary.failed());
        span.setAttribute(SpanNames.CANCELLED, summary.cancelled());
        summary.notStarted().ifPresent(tasks -> span.setAttribute(SpanNames.NOT_STARTED, tasks));
        span.setAttribute(SpanNames.WITH_SPAN, taskSpans.get());
        span.setAttribute(SpanNames.RUN_END, degraded ? "degraded" : summary.end().name().toLowerCase(Locale.ROOT));
        summary.cause().ifPresent(cause -> {
            switch (summary.end()) {
                case FAILED, DEADLINE_EXCEEDED -> {
                    SpanOutcome.recordFailure(this, span, cause);
                    tracing.events().exception(SpanNames.RUN_EXCEPTION, severity(summary), context, span, cause, now);
                }
                case INTERRUPTED, CANCELLED -> SpanOutcome.recordCancellation(this, SpanNames.RUN_CANCELLED, context, span, cause, now);
                case COMPLETED, SATISFIED -> {}
            }
        });
        // Set these attributes last, because a pipeline with many stages may exceed the span's attribute limit.
        stageFailures.forEach((stage, count) -> span.setAttribute(SpanNames.STAGE_FAILURES_PREFIX + stage, count));
    }

    private Severity severity(Summary summary) {
        // If the deadline has also cancelled the calling task, only the enclosing run knows whether the missed deadline is an error.
        boolean inherited = nested && summary.end() == Observer.End.DEADLINE_EXCEEDED && dev.braid.Context.current().isCancelled();
        return partial || inherited ? Severity.WARN : FailureSeverity.in(context);
    }

    // Methods used by TaskSpan and AttemptSpan

    SpanBuilder builder(String name, Context parent, long startEpochNanos) {
        return tracing.tracer()
                .spanBuilder(name)
                .setParent(parent)
                .setSpanKind(SpanKind.INTERNAL)
                .setStartTimestamp(startEpochNanos, TimeUnit.NANOSECONDS);
    }

    /** Returns the context for a task function. It contains {@code span} if spans can start on demand, and otherwise the run span. */
    Context contextWith(LazySpan span) {
        return tracing.isLazy() ? context.with(span) : context;
    }

    Tracing tracing() {
        return tracing;
    }

    String errorType(Throwable failure) {
        return errorTypes.apply(failure);
    }

    Events events() {
        return tracing.events();
    }

    RunClock clock() {
        return clock;
    }

    Span span() {
        return span;
    }

    Context context() {
        return context;
    }

    SpanBudget budget() {
        return budget;
    }

    String name() {
        return name;
    }

    String taskName() {
        return taskName;
    }

    String attemptName() {
        return attemptName;
    }

    void countExhausted() {
        exhausted.incrementAndGet();
    }

    void countTaskSpan() {
        taskSpans.incrementAndGet();
    }
}
