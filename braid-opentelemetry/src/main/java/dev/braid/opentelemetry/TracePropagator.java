package dev.braid.opentelemetry;

import dev.braid.internal.propagation.CopyingPropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import java.io.Serializable;

/**
 * Propagates the caller's OpenTelemetry context to tasks, unless a task already has a more specific context.
 *
 * <p>A thread that is already in the caller's trace keeps its context. The Java agent stores gRPC's context inside the OpenTelemetry
 * context, so replacing the OpenTelemetry context would undo the work of {@code IncomingGrpc}.
 *
 * <p>The propagated context carries a marker that allows a {@link CapturedContext} to replace it. Without the marker, the spans in a traced
 * pipeline would become children of the caller's span instead of the pipeline's span.
 */
final class TracePropagator implements CopyingPropagator {

    /**
     * Marks a context as propagated. The value is the propagated span rather than a flag, because child spans' contexts inherit the entry.
     */
    private static final ContextKey<Span> PROPAGATED_SPAN = ContextKey.named("braid-propagated-span");

    @Override
    public Snapshot capture() {
        Context caller = Context.current();
        return caller == Context.root() ? Snapshot.NOTHING : new TraceSnapshot(caller.with(PROPAGATED_SPAN, Span.fromContext(caller)));
    }

    /** Returns whether {@code context} is empty, or has only the span that this propagator provided. */
    static boolean isReplaceable(Context context) {
        Span propagated = context.get(PROPAGATED_SPAN);
        return context == Context.root() || (propagated != null && LazySpan.idsOf(propagated).equals(ids(context)));
    }

    private static SpanContext ids(Context context) {
        return LazySpan.idsOf(Span.fromContext(context));
    }

    @Override
    public String toString() {
        return "OpenTelemetry context";
    }

    private record TraceSnapshot(Context caller) implements Snapshot, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Restore set() {
            Context current = Context.current();
            return isReplaceable(current) || !ids(current).getTraceId().equals(ids(caller).getTraceId())
                    ? OtelContext.makeCurrent(caller)
                    : Restore.NOTHING;
        }

        private Object writeReplace() {
            return CapturedContext.SentTrace.of(caller);
        }
    }
}
