package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Propagator;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * An observer that creates OpenTelemetry spans for runs and tasks. The run span is a child of the caller's span. Each task span is a child
 * of the run span and is current while the task function runs. A task with several attempts has a child span for each attempt.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Tracing.of(GlobalOpenTelemetry.get()));
 * }</pre>
 *
 * <p>Tasks run in the caller's {@link Context}, including its baggage. The caller is the thread that invokes the fan-out method or the
 * pipeline's sink. For a {@link dev.braid.FanOut} stream, the caller is the thread that first reads from the stream, unless that stream is
 * the input of another run.
 *
 * <p>Instances are immutable and can be shared by any number of policies.
 *
 * <h2>Spans and attributes</h2>
 *
 * <p>Spans are named after the policy: {@code crawl} for a run, {@code crawl task} for a task, and {@code crawl attempt} for an attempt.
 * The package documentation lists their {@linkplain dev.braid.opentelemetry##span-attributes attributes}, and explains which span is the
 * {@linkplain dev.braid.opentelemetry##parent-spans parent} in retries, remote tasks and pipelines.
 *
 * <h2>Span sampling</h2>
 *
 * <p>The first <i>n</i> tasks of a run each get a span (see {@link #withTaskSpans}). After that, spans are created only for:
 * <ul>
 * <li>tasks that need a span because they start a child span, propagate the trace, or record a measurement with exemplars;
 * <li>up to <i>n</i>/2 failed tasks, and the 20 slowest tasks;
 * <li>a sample that grows logarithmically with the number of tasks (32 more tasks each time that number doubles).
 * </ul>
 * A run also has up to <i>n</i>/5 attempt spans, all within tasks that have a span. With the default settings, a million tasks
 * produce about 1,340 spans, or at most 2,040 if many fail and are retried. That total, which excludes spans created on demand, fits in the
 * 2,048-span queue of the SDK's batch processor. The counts on the run span always cover all tasks.
 *
 * <h2>Failures and cancellation</h2>
 *
 * <p>A failed span has status ERROR and an {@code error.type}, as does a task that {@linkplain dev.braid.Observer.OfTask#exhausted
 * exhausted its retries}. If a task succeeds on a retry, only the earlier attempts that threw are marked as failed. A run is marked as
 * failed if it was stopped by a failure or by its deadline. The same applies if the collector's finisher throws, or if closing the input
 * fails. Cancellation is not an error, and is recorded as an attribute and an event.
 *
 * <p>Each exception is recorded once, for the innermost span that failed with it. Because the semantic conventions have deprecated span
 * events, exceptions and events are emitted as log records in the span's context. <b>An SDK that exports only traces therefore shows no
 * stack traces.</b> To get span events as well, set the environment variable {@code OTEL_SEMCONV_EXCEPTION_SIGNAL_OPT_IN} or the system
 * property {@code otel.semconv.exception.signal.opt-in} to {@code logs/dup} before calling {@link #of(OpenTelemetry)}.
 *
 * <p>An exception is logged as an error, or as a warning if the call is expected to handle it. The package documentation lists the
 * {@linkplain dev.braid.opentelemetry##log-records log records and their levels}.
 */
public final class Tracing implements Observer {

    static final String SCOPE = "dev.braid";

    static final int NO_TASK_SPANS = -1;

    private static final int TASK_SPANS = 1_000;

    private final LongSupplier nanoTime;
    private final Tracer tracer;
    private final Events events;
    private final int taskSpans;
    private final boolean idsInMdc;
    private final Function<Throwable, Optional<String>> errorTypes;
    private final SpanKind taskKind;
    private final boolean lazy = LazySpan.staysLazyInContexts();

    private Tracing(
            LongSupplier nanoTime,
            Tracer tracer,
            Events events,
            int taskSpans,
            boolean idsInMdc,
            Function<Throwable, Optional<String>> errorTypes,
            SpanKind taskKind) {
        this.nanoTime = nanoTime;
        this.tracer = tracer;
        this.events = events;
        this.taskSpans = taskSpans;
        this.idsInMdc = idsInMdc;
        this.errorTypes = errorTypes;
        this.taskKind = taskKind;
    }

    /**
     * Returns an observer that creates spans with {@code openTelemetry}. Pass your SDK or the global instance. If the Java agent is
     * attached, it provides the global instance.
     */
    public static Tracing of(OpenTelemetry openTelemetry) {
        return of(openTelemetry, ExceptionSignal.ofEnvironment(), System::nanoTime);
    }

    static Tracing of(OpenTelemetry openTelemetry, ExceptionSignal signal, LongSupplier nanoTime) {
        Objects.requireNonNull(openTelemetry, "openTelemetry");
        Logger logger = openTelemetry.getLogsBridge().get(SCOPE);
        Tracer tracer = openTelemetry.getTracer(SCOPE);
        return new Tracing(nanoTime, tracer, new Events(logger, signal), TASK_SPANS, false, _ -> Optional.empty(), SpanKind.INTERNAL);
    }

    /**
     * Returns a propagator that runs tasks in the caller's {@link Context} without creating any spans. Spans started by tasks become
     * children of the caller's span, even on cluster members. If the policy has a {@code Tracing} observer too, the observer's spans take
     * precedence.
     */
    public static Propagator propagator() {
        return new TracePropagator();
    }

    /**
     * Returns a copy that creates spans for the first {@code count} tasks of each run. The default is 1,000.
     *
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public Tracing withTaskSpans(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("Tracing.withTaskSpans(" + count + "): the count must be at least 0");
        }
        return new Tracing(nanoTime, tracer, events, count, idsInMdc, errorTypes, taskKind);
    }

    /**
     * Returns a copy that creates only run spans. Spans started by tasks become children of the run span. The run span still reports task
     * counts, and records the exception if a task failure stopped the run.
     */
    public Tracing withoutTaskSpans() {
        return new Tracing(nanoTime, tracer, events, NO_TASK_SPANS, idsInMdc, errorTypes, taskKind);
    }

    /**
     * Returns a copy that adds {@code trace_id} and {@code span_id} to the SLF4J MDC while a task function runs. A task without its own
     * span uses the IDs of the run span. Requires SLF4J on the class path.
     */
    public Tracing withIdsInMdc() {
        return new Tracing(nanoTime, tracer, events, taskSpans, true, errorTypes, taskKind);
    }

    /**
     * Returns a copy that derives {@code error.type} from {@code types} instead of the exception's class name. The policy's metrics use the
     * same classification, so the function should return only a few distinct values.
     */
    public Tracing withErrorTypes(Function<Throwable, String> types) {
        Objects.requireNonNull(types, "types");
        return new Tracing(nanoTime, tracer, events, taskSpans, idsInMdc, types.andThen(Optional::ofNullable), taskKind);
    }

    /**
     * Returns a copy that creates task spans of the given kind instead of {@code INTERNAL}. For example, use {@code CLIENT} if each task
     * calls another service.
     */
    public Tracing withTaskKind(SpanKind kind) {
        return new Tracing(nanoTime, tracer, events, taskSpans, idsInMdc, errorTypes, Objects.requireNonNull(kind, "kind"));
    }

    /**
     * Captures the caller's trace context. The snapshot has no effect on a thread that has its own context, such as a task span. On a
     * cluster member, the captured span becomes the remote parent of any spans that the task starts.
     */
    @Override
    public Propagator.Snapshot capture() {
        return new CapturedContext(Context.current());
    }

    @Override
    public OfRun observe(Run run) {
        return RunSpan.start(this, run, Context.current(), ErrorType.preferring(e -> errorType(e).or(() -> run.errorTypes().apply(e))));
    }

    RunClock clock() {
        return new RunClock(nanoTime);
    }

    Tracer tracer() {
        return tracer;
    }

    Events events() {
        return events;
    }

    int taskSpans() {
        return taskSpans;
    }

    SpanKind taskKind() {
        return taskKind;
    }

    /** Returns the type that the {@link #withErrorTypes} function assigns to {@code failure}, if any. */
    @Override
    public Optional<String> errorType(Throwable failure) {
        try {
            return errorTypes.apply(failure);
        } catch (RuntimeException e) { // an exception from the user's function must not cause the span to be lost
            return Optional.empty();
        }
    }

    /** Returns whether spans can be started on demand. */
    boolean isLazy() {
        return lazy;
    }

    boolean areIdsInMdc() {
        return idsInMdc;
    }

    @Override
    public String toString() {
        return "OpenTelemetry tracing";
    }
}
