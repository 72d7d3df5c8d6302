package dev.braid.examples.shop;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.web.client.RestClient;

/** Tests how the shop handles SIGTERM while a request is in flight. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class ShopShutdownTest {

    private static final String LONG_PHASE = "--spring.lifecycle.timeout-per-shutdown-phase=3600s";
    private static final String LONG_READS = "--server.tomcat.connection-timeout=1h";

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch mayRespond = new CountDownLatch(1);
    private final LoopbackServer supplier = new LoopbackServer(_ -> {
        asked.countDown();
        mayRespond.await();
        return "7";
    });
    private final String suppliers = "--shop.suppliers={slow: '" + supplier.address() + "/{product}'}";

    @AfterEach
    void close() {
        supplier.close();
    }

    @Test
    void an_active_request_completes_during_graceful_shutdown() throws Exception {
        try (var service = new ShopProcess(suppliers, LONG_PHASE, LONG_READS);
                Socket upload = startUpload(service)) {
            RestClient client = RestClient.create(service.address());
            CompletableFuture<String> prices = CompletableFuture.supplyAsync(
                    () -> client.get().uri("/prices.csv?supplier=slow&products=1").retrieve().body(String.class));
            asked.await();

            service.terminate();
            service.awaitLogged("Commencing graceful shutdown");
            mayRespond.countDown();

            assertThat(prices.get()).isEqualTo("0,7\n");
            upload.shutdownOutput();
            assertThat(service.awaitEnd()).contains("HikariPool-1 - Shutdown completed");
        }
    }

    @Test
    void a_request_that_takes_too_long_is_cancelled_before_the_pool_closes() throws Exception {
        try (var service = new ShopProcess(suppliers, LONG_PHASE, LONG_READS, "--braid.shutdown.time-to-cancel=3599s");
                Socket upload = startUpload(service)) {
            RestClient client = RestClient.create(service.address());
            CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                    () -> client.get().uri("/offers/lamp").exchange((_, response) -> response.getStatusCode().value()));
            asked.await();

            service.terminate();

            assertThat(status.get()).isEqualTo(503);
            upload.shutdownOutput();
            assertThat(service.awaitEnd())
                    .containsSubsequence("Commencing graceful shutdown", "HikariPool-1 - Shutdown completed")
                    .containsSubsequence("the application is shutting down", "HikariPool-1 - Shutdown completed");
        }
    }

    /**
     * Starts a request but never sends its body, which keeps Tomcat running until the test closes the socket. Otherwise, Tomcat would close
     * all connections as soon as the last servlet returned, possibly before the response was sent.
     */
    private static Socket startUpload(ShopProcess service) throws Exception {
        var socket = new Socket("localhost", URI.create(service.address()).getPort());
        socket.getOutputStream().write("""
                POST /customers/1/orders HTTP/1.1\r
                Host: localhost\r
                Content-Type: text/plain\r
                Content-Length: 4\r
                Expect: 100-continue\r
                \r
                """.getBytes(US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 100");
        return socket;
    }
}
