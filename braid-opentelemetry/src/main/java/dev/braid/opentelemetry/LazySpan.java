package dev.braid.opentelemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A span that starts only when its ID is requested, for example by a child span. Until then it buffers attributes. If it
 * is closed before it has started, it delegates to its parent.
 *
 * <p>A million tasks must not create a million spans, because the SDK's batch processor drops whatever overflows its fixed-size queue.
 * Whether a task deserves a span is known only when it finishes, but its function needs a parent span from the start. A sampler cannot
 * solve this: it decides up front, and dropping a parent orphans its children. The SDK has neither tail sampling nor discardable spans.
 *
 * <p>So the first tasks and a sample of the rest get a span immediately. The others get a lazy span, which also starts if the task fails or
 * turns out to be slow. Lazy spans do not work under the Java agent, which asks every span for its ID right away.
 */
final class LazySpan implements Span {

    /**
     * Set while Braid makes a context current on this thread or restores the previous one. On each such switch, Micrometer's listener reads
     * the span's IDs for the MDC. That read must not start a lazy span.
     */
    private static final ThreadLocal<@Nullable Boolean> SWITCHING = new ThreadLocal<>();

    private final Span parent;
    private final Supplier<SpanBuilder> builder;

    // Guarded by this
    private @Nullable Span span;
    private @Nullable AttributesBuilder pendingAttributes;
    private boolean starting;
    private boolean closed;

    LazySpan(Span parent, Supplier<SpanBuilder> builder) {
        this.parent = parent;
        this.builder = builder;
    }

    /**
     * Returns whether a span can be stored in a context without being started. This is impossible under the Java agent, which converts each
     * span in a context to the agent's span type and requests the span's ID.
     */
    static boolean staysLazyInContexts() {
        AtomicBoolean idRequested = new AtomicBoolean();
        LazySpan probe = new LazySpan(Span.getInvalid(), () -> {
            idRequested.set(true);
            return TracerProvider.noop().get("").spanBuilder("");
        });
        Context.root().with(probe);
        return !idRequested.get();
    }

    /** Calls {@code change} without starting any lazy span. During the call, an unstarted span reports its parent's IDs. */
    static <T> T withoutStarting(Supplier<T> change) {
        SWITCHING.set(true);
        try {
            return change.get();
        } finally {
            SWITCHING.remove();
        }
    }

    /** Returns the IDs of {@code span}, without starting it if it is a lazy span. */
    static SpanContext idsOf(Span span) {
        return span instanceof LazySpan lazy ? lazy.idsWithoutStarting() : span.getSpanContext();
    }

    /** Returns the underlying span, starting it if necessary, even after {@link #close()}. */
    synchronized Span getOrStart() {
        if (span != null) {
            return span;
        }
        Span started;
        starting = true;
        try {
            started = builder.get().startSpan();
        } finally {
            starting = false;
        }
        if (pendingAttributes != null) {
            started.setAllAttributes(pendingAttributes.build());
            pendingAttributes = null;
        }
        span = started;
        return started;
    }

    /** Returns the IDs of this span, or of its parent if this one has not started. */
    synchronized SpanContext idsWithoutStarting() {
        return (span == null ? parent : span).getSpanContext();
    }

    /** Like {@link #getOrStart()}, but returns null after {@link #close()}. */
    synchronized @Nullable Span getOrStartUnlessClosed() {
        return closed ? null : getOrStart();
    }

    synchronized boolean isStarted() {
        return span != null;
    }

    /** Stops this span from starting on demand. After this call, only {@link #getOrStart()} can start it. */
    synchronized void close() {
        closed = true;
    }

    /**
     * Returns the underlying span, starting it if necessary. If the span has not started, this method returns the parent instead in three
     * cases: after {@link #close()}, inside {@link #withoutStarting}, and while the span is being started. The last case prevents
     * recursion: span processors run during the start and may query the current span, which is this one.
     */
    private synchronized Span startedOrParent() {
        return span == null && (closed || starting || SWITCHING.get() != null) ? parent : getOrStart();
    }

    @Override
    public SpanContext getSpanContext() {
        return startedOrParent().getSpanContext();
    }

    @Override
    public boolean isRecording() {
        return parent.isRecording();
    }

    @Override
    public synchronized <T> Span setAttribute(AttributeKey<T> key, @Nullable T value) {
        if (span != null) {
            span.setAttribute(key, value);
        } else if (!closed && value != null) {
            if (pendingAttributes == null) {
                pendingAttributes = Attributes.builder();
            }
            pendingAttributes.put(key, value);
        }
        return this;
    }

    @Override
    public Span addEvent(String name, Attributes attributes) {
        startedOrParent().addEvent(name, attributes);
        return this;
    }

    @Override
    public Span addEvent(String name, Attributes attributes, long timestamp, TimeUnit unit) {
        startedOrParent().addEvent(name, attributes, timestamp, unit);
        return this;
    }

    @Override
    public Span setStatus(StatusCode code, String description) {
        startedOrParent().setStatus(code, description);
        return this;
    }

    @Override
    public Span recordException(Throwable exception, Attributes attributes) {
        startedOrParent().recordException(exception, attributes);
        return this;
    }

    @Override
    public Span updateName(String name) {
        startedOrParent().updateName(name);
        return this;
    }

    @Override
    public Span addLink(SpanContext link, Attributes attributes) {
        startedOrParent().addLink(link, attributes);
        return this;
    }

    /** Does nothing: the span ends with its task. */
    @Override
    public void end() {}

    /** Does nothing: the span ends with its task. */
    @Override
    public void end(long timestamp, TimeUnit unit) {}
}
