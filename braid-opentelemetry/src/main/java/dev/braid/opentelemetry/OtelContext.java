package dev.braid.opentelemetry;

import dev.braid.Propagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Makes OpenTelemetry contexts current, and optionally puts their trace and span IDs into the MDC. */
final class OtelContext {

    private OtelContext() {}

    /** Makes {@code context} current in the calling thread. */
    @SuppressWarnings("MustBeClosedChecker") // the returned Restore closes the scope
    static Propagator.Restore makeCurrent(Context context) {
        Scope scope = LazySpan.withoutStarting(context::makeCurrent);
        return () -> LazySpan.withoutStarting(() -> {
            scope.close();
            return scope;
        });
    }

    /**
     * Like {@link #makeCurrent(Tracing, Context)}, but takes the IDs for the MDC from {@code span}, or from {@code fallback} if
     * {@code span} has not started.
     */
    static Propagator.Restore makeCurrent(Tracing tracing, Context context, LazySpan span, Span fallback) {
        Propagator.Restore restore = makeCurrent(context);
        return addIds(tracing, restore, span.isStarted() ? span : fallback);
    }

    /** Makes {@code context} current, and puts its span's IDs into the MDC if {@code tracing} has that option enabled. */
    static Propagator.Restore makeCurrent(Tracing tracing, Context context) {
        return addIds(tracing, makeCurrent(context), Span.fromContext(context));
    }

    private static Propagator.Restore addIds(Tracing tracing, Propagator.Restore restore, Span span) {
        if (!tracing.areIdsInMdc()) {
            return restore;
        }
        try {
            return MdcIds.put(span, restore);
        } catch (RuntimeException | LinkageError e) {
            restore.restore();
            throw e;
        }
    }

    /** Puts trace and span IDs into the MDC. This is a separate class so that SLF4J is loaded only if it is used. */
    private static final class MdcIds {

        private static final String TRACE = "trace_id";
        private static final String SPAN = "span_id";

        static Propagator.Restore put(Span span, Propagator.Restore context) {
            SpanContext ids = span.getSpanContext();
            String previousTrace = MDC.get(TRACE);
            String previousSpan = MDC.get(SPAN);
            MDC.put(TRACE, ids.getTraceId());
            MDC.put(SPAN, ids.getSpanId());
            return () -> {
                try {
                    restore(TRACE, previousTrace);
                    restore(SPAN, previousSpan);
                } finally {
                    context.restore();
                }
            };
        }

        private static void restore(String key, @Nullable String value) {
            if (value == null) {
                MDC.remove(key);
            } else {
                MDC.put(key, value);
            }
        }
    }
}
