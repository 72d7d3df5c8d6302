package dev.braid.examples.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.braid.DeadlineExceededException;
import dev.braid.examples.StoppedClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTest {

    /** The time-out of a request would cover only the headers. */
    @ParameterizedTest
    @ValueSource(strings = {"/open", "/release"})
    void a_shielded_call_times_out_even_if_the_server_stops_within_a_body(String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient(); // closed last, because closing it waits for its calls
                var server = new StallingServer(path)) {
            var clock = new StoppedClock();
            var lease = BackgroundRace.start(clock, () -> Lease.use(new Http(client), RaceServer.at(server.port(), "/")));
            server.stalled.await();

            clock.advance(ofSeconds(30));

            assertThatThrownBy(lease::answer).isInstanceOf(DeadlineExceededException.class);
        }
    }

    /** Answers all paths, but sends only half of the body for one of them. */
    private static final class StallingServer implements AutoCloseable {

        private final CountDownLatch stalled = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

        StallingServer(String path) throws IOException {
            server.setExecutor(threads);
            server.createContext("/", exchange -> answer(exchange, 1));
            server.createContext(path, exchange -> answer(exchange, 2));
            server.start();
        }

        private void answer(HttpExchange exchange, int halves) throws IOException {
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
