package dev.braid.examples.throttled;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.RetriesExhaustedException;
import dev.braid.examples.StoppedClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the client honors Retry-After unless the delay would exceed its deadline. Uses a real server and a manual clock. */
class ThrottledClientTest {

    /** A canned response for the server to send. */
    private record Response(int status, String retryAfter) {}

    private final StoppedClock clock = new StoppedClock();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        http.close();
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        Response next = responses.remove();
        exchange.getResponseHeaders().add("Retry-After", next.retryAfter);
        exchange.sendResponseHeaders(next.status, -1);
        exchange.close();
    }

    /** Starts a call in the background and returns a future for its response status. */
    private FutureTask<Integer> startCall() {
        URI uri = URI.create("http://" + InetAddress.getLoopbackAddress().getHostAddress() + ":" + server.getAddress().getPort() + "/");
        var call = new FutureTask<>(() -> clock.call(() -> new ThrottledClient(http).get(uri).statusCode()));
        Thread.startVirtualThread(call);
        return call;
    }

    @Test
    void the_client_retries_after_the_delay_that_the_server_requests() throws Exception {
        responses.addAll(List.of(
                new Response(503, "3"), new Response(429, "Thu, 01 Jan 1970 00:00:07 GMT"), new Response(503, ""), new Response(200, "")));

        FutureTask<Integer> status = startCall();

        clock.advanceToNext(ofMillis(3_600)); // jitter adds up to 20% to the requested delay
        assertThat(clock.now()).isAfterOrEqualTo(Instant.ofEpochSecond(3));
        clock.advanceToNext(ofMillis(4_800));
        assertThat(clock.now()).isAfterOrEqualTo(Instant.ofEpochSecond(7));
        clock.advanceToNext(ofMillis(480)); // Retry-After is empty, so the third backoff delay applies
        assertThat(status.get(1, TimeUnit.MINUTES)).isEqualTo(200);
    }

    @Test
    void the_call_fails_immediately_if_the_retry_delay_would_exceed_the_deadline() {
        responses.add(new Response(503, "3600"));

        assertThatThrownBy(() -> startCall().get(1, TimeUnit.MINUTES))
                .cause()
                .hasMessageMatching("gave up after 1 attempt because a wait of .* would outlast the deadline: status 503")
                .isInstanceOfSatisfying(RetriesExhaustedException.class, e -> assertThat(e.lastResult()).isInstanceOf(HttpResponse.class));

        assertThat(clock.now()).isEqualTo(Instant.EPOCH);
    }
}
