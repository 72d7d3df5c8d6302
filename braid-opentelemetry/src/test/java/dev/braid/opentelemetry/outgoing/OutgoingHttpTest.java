package dev.braid.opentelemetry.outgoing;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.opentelemetry.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutgoingHttpTest {

    @RegisterExtension
    static final OpenTelemetryExtension SDK = OpenTelemetryExtension.create();

    /** A helper that has no SDK and therefore injects no headers. */
    private static final OutgoingHttp PLAIN = OutgoingHttp.of(OpenTelemetry.noop());

    private static final URI ANY_URI = URI.create("http://localhost/");

    private final Tracer tracer = SDK.getOpenTelemetry().getTracer("test");
    private final OutgoingHttp http = OutgoingHttp.of(SDK.getOpenTelemetry());

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, Headers> headersByPath = new ConcurrentHashMap<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server = server();

    private HttpServer server() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @BeforeEach
    void serve() {
        server.createContext("/", this::answer);
        server.createContext("/silent", exchange -> {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        headersByPath.put(exchange.getRequestURI().getPath(), exchange.getRequestHeaders());
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
        threads.close();
        client.close();
    }

    private URI uri(String path) {
        return URI.create("http://localhost:" + server.getAddress().getPort() + path);
    }

    private static String traceparent(Span span) {
        SpanContext context = span.getSpanContext();
        return "00-" + context.getTraceId() + "-" + context.getSpanId() + "-" + context.getTraceFlags().asHex();
    }

    private List<String> received(String path, String header) {
        return Objects.requireNonNull(headersByPath.get(path), path).getOrDefault(header, List.of());
    }

    // Trace propagation

    @Test
    void the_server_gets_the_span_that_is_current_in_the_task() throws Exception {
        List<String> sent = FanOut.unlimited().map(List.of("/a", "/b", "/c"), path -> {
            Span span = tracer.spanBuilder(path).startSpan();
            try (Scope _ = span.makeCurrent()) {
                Context.await(client.sendAsync(http.prepare(HttpRequest.newBuilder(uri(path))).build(), BodyHandlers.discarding()));
            } finally {
                span.end();
            }
            return traceparent(span);
        });

        assertThat(sent).doesNotHaveDuplicates();
        assertThat(List.of("/a", "/b", "/c"))
                .map(path -> received(path, "traceparent"))
                .isEqualTo(sent.stream().map(List::of).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 0})
    void the_task_span_is_propagated_even_if_it_is_created_lazily(int taskSpans) throws Exception {
        Tracing tracing = Tracing.of(SDK.getOpenTelemetry()).withTaskSpans(taskSpans);
        FanOut.limit(1).withName("crawl").withObserver(tracing).forEach(
                List.of("/a"), path -> client.send(http.prepare(HttpRequest.newBuilder(uri(path))).build(), BodyHandlers.discarding()));

        SpanData task = SDK.getSpans().stream().filter(span -> span.getName().equals("crawl task")).findFirst().orElseThrow();
        assertThat(received("/a", "traceparent"))
                .singleElement(as(STRING))
                .startsWith("00-" + task.getTraceId() + "-" + task.getSpanId());
    }

    @Test
    void baggage_is_propagated_if_a_baggage_propagator_is_configured() throws Exception {
        OutgoingHttp both = OutgoingHttp.of(OpenTelemetry.propagating(ContextPropagators.create(TextMapPropagator.composite(
                W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance()))));
        Span span = tracer.spanBuilder("call").startSpan();

        try (Scope _ = span.makeCurrent();
                Scope _ = Baggage.builder().put("user", "ann").build().makeCurrent()) {
            client.send(both.prepare(HttpRequest.newBuilder(uri("/a"))).build(), BodyHandlers.discarding());
        }

        assertThat(received("/a", "baggage")).containsExactly("user=ann");
        assertThat(received("/a", "traceparent")).containsExactly(traceparent(span));
    }

    @Test
    void the_global_OpenTelemetry_is_looked_up_at_each_request() {
        Span span = tracer.spanBuilder("call").startSpan();
        try (Scope _ = span.makeCurrent()) {
            assertThat(OutgoingHttp.ofGlobal().prepare(HttpRequest.newBuilder(ANY_URI)).build().headers().firstValue("traceparent"))
                    .hasValue(traceparent(span));
        }
    }

    @Test
    void a_reused_builder_sends_only_the_trace_header_of_the_latest_attempt() throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri("/a"));
        FanOut twice = FanOut.limit(1).withRetry(Retry.times(1).onResult(result -> result.equals("again")));
        List<String> sent = new CopyOnWriteArrayList<>();

        twice.map(List.of(1), task -> {
            Span span = tracer.spanBuilder("attempt").startSpan();
            sent.add(traceparent(span));
            try (Scope _ = span.makeCurrent()) {
                client.send(http.prepare(request).build(), BodyHandlers.discarding());
            }
            return sent.size() == 1 ? "again" : "good";
        });

        assertThat(sent).hasSize(2);
        assertThat(received("/a", "traceparent")).containsExactly(sent.getLast());
    }

    @Test
    void no_trace_header_is_added_if_there_is_no_current_trace() {
        assertThat(http.prepare(HttpRequest.newBuilder(ANY_URI)).build().headers().map()).isEmpty();
        assertThat(PLAIN.prepare(HttpRequest.newBuilder(ANY_URI)).build().headers().map()).isEmpty();
    }

    // Deadlines

    @Test
    void P9_the_request_timeout_is_set_to_the_time_remaining_until_the_deadline() throws Exception {
        HttpRequest request = Context.current()
                .withTimeout(ofHours(1))
                .call(() -> FanOut.limit(1).map(List.of(ANY_URI), uri -> PLAIN.prepare(HttpRequest.newBuilder(uri)).build()))
                .getFirst();

        assertThat(request.timeout()).hasValueSatisfying(left -> assertThat(left).isPositive().isLessThanOrEqualTo(ofHours(1).plusMillis(1)));
    }

    @Test
    void P9_an_existing_request_timeout_is_kept_if_it_is_shorter_than_the_remaining_time() throws Exception {
        Context.current().withTimeout(ofHours(1)).run(() -> {
            HttpRequest.Builder soon = HttpRequest.newBuilder(ANY_URI).timeout(ofSeconds(3));
            HttpRequest.Builder late = HttpRequest.newBuilder(ANY_URI).timeout(ofHours(2));

            assertThat(PLAIN.prepare(soon).build().timeout()).hasValue(ofSeconds(3));
            assertThat(PLAIN.prepare(late).build().timeout())
                    .hasValueSatisfying(left -> assertThat(left).isLessThanOrEqualTo(ofHours(1).plusMillis(1)));
        });
    }

    @Test
    void without_a_deadline_the_timeout_does_not_change() {
        assertThat(PLAIN.prepare(HttpRequest.newBuilder(ANY_URI)).build().timeout()).isEmpty();
        assertThat(PLAIN.prepare(HttpRequest.newBuilder(ANY_URI).timeout(ofSeconds(3))).build().timeout())
                .hasValue(ofSeconds(3));
    }

    @Test
    void prepare_accepts_a_builder_without_a_URI() throws Exception {
        Context.current().withTimeout(ofHours(1)).run(() -> {
            HttpRequest request = PLAIN.prepare(HttpRequest.newBuilder()).uri(uri("/a")).build();

            assertThat(request.uri()).isEqualTo(uri("/a"));
            assertThat(request.timeout()).isPresent();
        });
    }

    @Test
    void P9_after_the_deadline_no_request_is_prepared() throws Exception {
        Context.current().withDeadline(Instant.EPOCH).run(() -> {
            HttpRequest.Builder request = HttpRequest.newBuilder(ANY_URI);

            assertThatExceptionOfType(DeadlineExceededException.class).isThrownBy(() -> http.prepare(request));
            assertThat(request.build().timeout()).isEmpty();
        });
    }

    @Test
    void P3_in_a_cancelled_context_no_request_is_prepared() throws Exception {
        var cancelled = Context.current().withCancel();
        cancelled.cancel();

        cancelled.run(() -> assertThatExceptionOfType(CancelledException.class)
                .isThrownBy(() -> http.prepare(HttpRequest.newBuilder(ANY_URI))));
    }

    /**
     * The request's timeout and the run's deadline expire together. Whichever timer fires first, the run must throw
     * {@code DeadlineExceededException}.
     */
    @RepeatedTest(20)
    void P9_a_run_with_an_unanswered_call_throws_DeadlineExceededException() {
        FanOut quick = FanOut.limit(2).withTimeout(ofMillis(50));

        assertThatThrownBy(() -> quick.map(List.of(uri("/silent"), uri("/silent")), uri -> client.send(
                        PLAIN.prepare(HttpRequest.newBuilder(uri)).build(), BodyHandlers.ofString())))
                .isInstanceOf(DeadlineExceededException.class);
    }
}
