package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.propagation.TextMapSetter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A client interceptor that propagates the trace context, deadline and cancellation to gRPC calls.
 *
 * <pre>{@code
 * Channel channel = ClientInterceptors.intercept(target, OutgoingGrpc.of(openTelemetry));
 * }</pre>
 *
 * <p>Each call is bound to the {@linkplain Context#current() context} in which it is made. The call carries the current trace headers and
 * uses the earlier of its own deadline and the context's deadline. Cancelling the context cancels the call, even an asynchronous one. If
 * the context is already cancelled, nothing is sent and the caller receives the exception from {@link Context#throwIfCancelled()}.
 *
 * <p>A call that outlives its task, such as a stream that the task returns, keeps its deadline but is no longer cancelled with the run.
 * Cancel the streams that you receive yourself, and the others with {@link dev.braid.FanOut#closingDiscarded(Class, dev.braid.TaskConsumer)}.
 *
 * <p>On a server, also install {@link IncomingGrpc}. Calls that a handler makes outside Braid are still governed by gRPC's own context.
 *
 * <p>The application must supply the optional {@code io.grpc:grpc-api} dependency. Instances are immutable and thread-safe.
 */
public final class OutgoingGrpc implements ClientInterceptor {

    // Replaces existing headers, because the metadata may be reused, or other instrumentation may already have set the headers.
    private static final TextMapSetter<Metadata> HEADERS = (headers, name, value) -> {
        if (headers != null) {
            Metadata.Key<String> key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
            headers.discardAll(key);
            headers.put(key, value);
        }
    };

    private final Supplier<OpenTelemetry> openTelemetry;

    private OutgoingGrpc(Supplier<OpenTelemetry> openTelemetry) {
        this.openTelemetry = openTelemetry;
    }

    /** Returns an interceptor that uses the propagators of {@code openTelemetry}. */
    public static OutgoingGrpc of(OpenTelemetry openTelemetry) {
        Objects.requireNonNull(openTelemetry, "openTelemetry");
        return new OutgoingGrpc(() -> openTelemetry);
    }

    /**
     * Returns an interceptor that looks up {@link GlobalOpenTelemetry} on every call. No trace context is propagated until the global
     * instance is set.
     */
    public static OutgoingGrpc ofGlobal() {
        return new OutgoingGrpc(GlobalLookup::getOrNoop);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context context = IncomingGrpc.contextForClients();
        context.throwIfCancelled();
        CallOptions bounded = context.remaining().map(left -> withDeadline(left, options)).orElse(options);
        var trace = io.opentelemetry.context.Context.current();
        return new GrpcCall<>(next.newCall(method, bounded), context, headers -> openTelemetry
                .get()
                .getPropagators()
                .getTextMapPropagator()
                .inject(trace, headers, HEADERS));
    }

    private static CallOptions withDeadline(Duration left, CallOptions options) {
        // Add one millisecond, because a server may round the deadline down to whole milliseconds. A call that timed out before the
        // context's deadline would count as failed.
        Deadline deadline = Deadline.after(left.toNanos(), TimeUnit.NANOSECONDS).offset(1, TimeUnit.MILLISECONDS);
        Deadline own = options.getDeadline();
        return options.withDeadline(own == null ? deadline : deadline.minimum(own));
    }
}
