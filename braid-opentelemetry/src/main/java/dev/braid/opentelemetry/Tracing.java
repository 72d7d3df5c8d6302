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
 * Traces runs and tasks. A run has a span below that of its caller. Each task has a span below the run's, which is current while the
 * function runs, and each attempt has one below the task's if there are several.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Tracing.of(GlobalOpenTelemetry.get()));
 * }</pre>
 *
 * <p>Tasks run in the caller's {@link Context}, with its baggage. The caller is the thread that calls the form or a pipeline's sink; for a
 * stream of {@link dev.braid.FanOut}, the thread that first reads it.
 *
 * <p><b>A million tasks do not make a million spans.</b> The first tasks of a run ({@link #withTaskSpans}) have a span each. Of the others,
 * only these have one:
 * <ul>
 * <li>tasks whose function needs a span, because it starts one, hands the trace on, or measures something with exemplars;
 * <li>tasks that failed, up to half as many, and the slowest;
 * <li>a sample, which grows with the logarithm of the number of tasks.
 * </ul>
 * Attempts have up to a fifth as many, below tasks that have one. So unless functions need more, a run makes fewer spans than the SDK's
 * batch processor holds by default. The run's span counts all tasks. With the Java agent, a span cannot be started later, when it is
 * needed: there, spans from the functions of tasks without one are one level higher. Those from first attempts are so everywhere, because it
 * is not known yet whether another attempt follows.
 *
 * <p><b>On other machines</b> ({@link dev.braid.FanOut#on}), the spans that a function starts belong to the same trace: they are below that
 * of its task, or of its run if the task has none yet.
 *
 * <p><b>Failures</b> have the status ERROR and an {@code error.type}. A task that succeeded on a retry has not failed, but its first
 * attempts have. A run has failed if a failure or its deadline ended it. An exception is recorded once, in the innermost span that failed
 * with it. <b>Cancelled is neutral</b>: an attribute and an event. Exceptions and events are log records in the context of the span,
 * because the semantic conventions have deprecated span events; {@code OTEL_SEMCONV_EXCEPTION_SIGNAL_OPT_IN=logs/dup} records them on the
 * span as well.
 *
 * <p>An exception is logged as a warning if the call is expected to handle it, as for an optional part, and otherwise as an error. If the
 * call throws it after all, the warning is followed by an error.
 *
 * <p>Immutable; one object serves any number of policies. {@code docs/observability/tracing.md} lists all attributes.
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
    private final boolean lazy = LazySpan.worksInContexts();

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
     * Returns an observer that traces with {@code openTelemetry}: an SDK, or the global one, which is the Java agent's if there is an
     * agent.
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
     * Returns a copy that gives the first {@code count} tasks of a run a span each, instead of a thousand.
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
     * Returns a copy that traces runs only. Spans that a task's function starts are below that of the run, which counts the tasks, and has the
     * exception if a task's failure ended it.
     */
    public Tracing withoutTaskSpans() {
        return new Tracing(nanoTime, tracer, events, NO_TASK_SPANS, idsInMdc, errorTypes, taskKind);
    }

    /**
     * Returns a copy that puts {@code trace_id} and {@code span_id} into SLF4J's MDC while a task's function runs; a task without a span
     * has the ids of the run's. SLF4J must be on the class path.
     */
    public Tracing withIdsInMdc() {
        return new Tracing(nanoTime, tracer, events, taskSpans, true, errorTypes, taskKind);
    }

    /**
     * Returns a copy that takes the {@code error.type} of a failure from {@code types}, instead of its class name. The function should
     * return few different values. The metrics of a policy with this observer use the same types.
     */
    public Tracing withErrorTypes(Function<Throwable, String> types) {
        Objects.requireNonNull(types, "types");
        return new Tracing(nanoTime, tracer, events, taskSpans, idsInMdc, types.andThen(Optional::ofNullable), taskKind);
    }

    /** Returns a copy whose task spans have this kind instead of {@code INTERNAL}: {@code CLIENT} if each task calls another program. */
    public Tracing withTaskKind(SpanKind kind) {
        return new Tracing(nanoTime, tracer, events, taskSpans, idsInMdc, errorTypes, Objects.requireNonNull(kind, "kind"));
    }

    /**
     * Captures the caller's context. It is not restored in a thread that already has a context, such as that of a task's span. On another
     * machine it is the remote parent of what the task traces there.
     */
    @Override
    public Propagator.Snapshot capture() {
        return new CapturedContext(Context.current());
    }

    @Override
    public OfRun observe(Run run) {
        return observe(run, _ -> Optional.empty());
    }

    @Override
    public OfRun observe(Run run, Function<Throwable, Optional<String>> policyTypes) {
        return RunSpan.start(this, run, Context.current(), ErrorType.preferring(e -> errorType(e).or(() -> policyTypes.apply(e))));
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

    /** Returns the type that the function of {@link #withErrorTypes} has for {@code failure}, if any. */
    @Override
    public Optional<String> errorType(Throwable failure) {
        try {
            return errorTypes.apply(failure);
        } catch (RuntimeException e) { // from the user's function; the span must not be lost for it
            return Optional.empty();
        }
    }

    /** Whether spans can be started later, when they are needed. */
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
