package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.propagation.TextMapSetter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Propagates the trace context and deadline to {@code java.net.http} requests.
 *
 * <pre>{@code
 * HttpRequest request = outgoing.prepare(HttpRequest.newBuilder(uri)).build();
 * HttpResponse<String> response = Context.await(client.sendAsync(request, BodyHandlers.ofString()));
 * }</pre>
 *
 * <p>This class does not cancel requests; {@link Context#await} does. In JDK 25, the request timeout covers only the response headers, so
 * only cancellation can abort a stalled response body. The blocking {@code HttpClient.send} can be cancelled only by an interrupt. Inside a
 * {@linkplain Context#shielded() shield}, the deadline is therefore not enforced while {@code send} reads the body.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class OutgoingHttp {

    /**
     * Added to the timeout, because the client's timer may fire early: if it fired before the deadline, the request would count as failed.
     */
    private static final Duration TIMER_TOLERANCE = Duration.ofMillis(1);

    private static final URI PLACEHOLDER = URI.create("http://localhost/");

    // Replaces existing headers, because the builder may be reused, or other instrumentation may already have set the headers.
    private static final TextMapSetter<HttpRequest.Builder> HEADERS = (request, name, value) -> {
        if (request != null) {
            request.setHeader(name, value);
        }
    };

    private final Supplier<OpenTelemetry> openTelemetry;

    private OutgoingHttp(Supplier<OpenTelemetry> openTelemetry) {
        this.openTelemetry = openTelemetry;
    }

    /** Returns a helper that uses the propagators of {@code openTelemetry}. */
    public static OutgoingHttp of(OpenTelemetry openTelemetry) {
        Objects.requireNonNull(openTelemetry, "openTelemetry");
        return new OutgoingHttp(() -> openTelemetry);
    }

    /**
     * Returns a helper that looks up {@link GlobalOpenTelemetry} on every request. No trace context is propagated until the global instance
     * is set.
     */
    public static OutgoingHttp ofGlobal() {
        return new OutgoingHttp(GlobalLookup::getOrNoop);
    }

    /**
     * Sets the request's timeout and trace headers, such as {@code traceparent}, {@code tracestate} and {@code baggage}. Call this method
     * inside the task, once per attempt. It does not block or send anything. Headers are replaced rather than appended, so the same builder
     * can be prepared again, and a tracing agent can overwrite the headers.
     *
     * <p>The timeout is the time remaining in the {@linkplain Context#current() current context} plus one millisecond, unless the request
     * already has a shorter one. The extra millisecond ensures that a missed deadline is reported as a
     * {@link dev.braid.DeadlineExceededException} rather than as a failed request.
     *
     * @return {@code request}
     * @throws dev.braid.DeadlineExceededException if the deadline has passed
     * @throws dev.braid.CancelledException if the context was cancelled for another reason
     */
    public HttpRequest.Builder prepare(HttpRequest.Builder request) {
        Context context = Context.current();
        context.throwIfCancelled();
        context.remaining().ifPresent(left -> limitTimeout(request, left.plus(TIMER_TOLERANCE)));
        openTelemetry
                .get()
                .getPropagators()
                .getTextMapPropagator()
                .inject(io.opentelemetry.context.Context.current(), request, HEADERS);
        return request;
    }

    private static void limitTimeout(HttpRequest.Builder request, Duration timeout) {
        if (timeout(request).filter(own -> own.compareTo(timeout) <= 0).isEmpty()) {
            request.timeout(timeout);
        }
    }

    /**
     * Returns the timeout that is already set on the builder. A builder does not expose its timeout, so this method builds a request from a
     * copy of the builder. The copy gets a placeholder URI in case no URI is set yet.
     */
    private static Optional<Duration> timeout(HttpRequest.Builder request) {
        return request.copy().uri(PLACEHOLDER).build().timeout();
    }
}
