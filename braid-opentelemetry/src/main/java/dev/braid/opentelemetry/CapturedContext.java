package dev.braid.opentelemetry;

import dev.braid.Propagator;
import dev.braid.internal.propagation.CopyingPropagator;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.BaggageBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.TraceStateBuilder;
import io.opentelemetry.context.Context;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;

/**
 * A captured OpenTelemetry context. It is made current on another thread unless that thread already has a context. When sent to a cluster
 * member, this object is serialized as a {@link SentTrace}.
 */
final class CapturedContext implements Propagator.Snapshot, Serializable {

    private static final long serialVersionUID = 1;

    private final transient Context context;

    CapturedContext(Context context) {
        this.context = context;
    }

    @Override
    public Propagator.Restore set() {
        return TracePropagator.isReplaceable(Context.current()) ? OtelContext.makeCurrent(context) : Propagator.Restore.NOTHING;
    }

    private SentTrace sent() {
        return SentTrace.of(context);
    }

    private Object writeReplace() {
        return sent();
    }

    // Two captured contexts are equal if they serialize to the same SentTrace.

    @Override
    public boolean equals(Object other) {
        return other instanceof CapturedContext captured && (captured.context == context || captured.sent().equals(sent()));
    }

    @Override
    public int hashCode() {
        return sent().hashCode();
    }

    /** The serialized form in which a context is sent to cluster members. It contains the span's IDs and the baggage. */
    record SentTrace(String trace, String span, byte flags, HashMap<String, String> state, HashMap<String, String> baggage)
            implements CopyingPropagator.ReceivedCopy, Serializable {

        private static final long serialVersionUID = 1;

        static SentTrace of(Context context) {
            SpanContext ids = LazySpan.idsOf(Span.fromContext(context));
            HashMap<String, String> baggage = new HashMap<>();
            Baggage.fromContext(context).forEach((key, entry) -> baggage.put(key, entry.getValue()));
            return new SentTrace(
                    ids.getTraceId(), ids.getSpanId(), ids.getTraceFlags().asByte(), new HashMap<>(ids.getTraceState().asMap()), baggage);
        }

        @Override
        public Propagator.Restore set() {
            TraceStateBuilder traceState = TraceState.builder();
            state.forEach(traceState::put);
            SpanContext parent =
                    SpanContext.createFromRemoteParent(trace, span, TraceFlags.fromByte(flags), traceState.build());
            BaggageBuilder carried = Baggage.builder();
            for (Map.Entry<String, String> entry : baggage.entrySet()) {
                carried.put(entry.getKey(), entry.getValue());
            }
            return OtelContext.makeCurrent(Context.root().with(Span.wrap(parent)).with(carried.build()));
        }

        @Override
        public CopyingPropagator propagator() {
            return new TracePropagator();
        }
    }
}
