package dev.braid.examples.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.DeadlineExceededException;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.Tenant;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTest {

    /** An HTTP request timeout would not pass this test, because it covers only the response headers. */
    @ParameterizedTest
    @ValueSource(strings = {"/open", "/release"})
    void a_shielded_call_times_out_even_if_the_response_body_stalls(String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient(); // closed last, because closing it waits for its calls
                var server = new StallingServer(path)) {
            var clock = new StoppedClock();
            var lease = BackgroundRace.start(clock, () -> Lease.use(new Http(client), RaceServer.at(server.port(), "/")));
            server.stalled.await();

            clock.advance(ofSeconds(30));

            assertThatThrownBy(lease::result).isInstanceOf(DeadlineExceededException.class);
        }
    }

    @Test
    void the_resource_is_opened_used_and_released_as_the_callers_tenant() throws Exception {
        List<String> tenants = new CopyOnWriteArrayList<>();
        var cookies = new CookieManager() {
            @Override
            public Map<String, List<String>> get(URI uri, Map<String, List<String>> headers) {
                tenants.add(Tenant.current()); // the client looks up cookies on the thread that calls send
                return Map.of();
            }
        };
        try (HttpClient client = HttpClient.newBuilder().cookieHandler(cookies).build();
                var server = new StallingServer("/unused")) {
            Tenant.callAs("acme", () -> Lease.use(new Http(client), RaceServer.at(server.port(), "/")));
        }

        assertThat(tenants).containsExactly("acme", "acme", "acme");
    }

    /** A server that stalls halfway through the response body for one path, and responds normally for all other paths. */
    private static final class StallingServer implements AutoCloseable {

        private final CountDownLatch stalled = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

        StallingServer(String path) throws IOException {
            server.setExecutor(threads);
            server.createContext("/", exchange -> respond(exchange, 1));
            server.createContext(path, exchange -> respond(exchange, 2));
            server.start();
        }

        private void respond(HttpExchange exchange, int halves) throws IOException {
            byte[] half = "1".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, (long) halves * half.length);
            exchange.getResponseBody().write(half);
            exchange.getResponseBody().flush();
            if (halves > 1) {
                stalled.countDown();
                awaitClosed();
            }
            exchange.close();
        }

        private void awaitClosed() {
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        int port() {
            return server.getAddress().getPort();
        }

        @Override
        public void close() {
            closed.countDown();
            server.stop(0);
            threads.close();
        }
    }
}
