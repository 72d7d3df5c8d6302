package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.braid.FanOut;
import dev.braid.examples.shop.CustomerController.Customer;
import dev.braid.examples.shop.OfferController.Offer;
import dev.braid.examples.shop.OfferController.Offers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.ProblemDetail;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;

/** Tests the service over HTTP with concurrent requests, client disconnects and deadlines. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
class ShopLoadTest {

    private static final AtomicInteger PRICES = new AtomicInteger();
    private static final CountDownLatch SECOND_PRICE = new CountDownLatch(1);
    private static final LinkedBlockingQueue<String> MAILS = new LinkedBlockingQueue<>();

    private static final LoopbackServer NORTH = new LoopbackServer(request -> {
        PRICES.incrementAndGet();
        return String.valueOf(request.getRequestURI().getPath().length());
    });
    private static final LoopbackServer MUTE = new LoopbackServer(request -> {
        switch (request.getRequestURI().getPath()) {
            case "/0" -> {}
            case "/1" -> SECOND_PRICE.await();
            case "/desk" -> {
                return "sold out";
            }
            default -> new CountDownLatch(1).await();
        }
        return "7";
    });
    private static final LoopbackServer MAIL = new LoopbackServer(request -> {
        MAILS.add(new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        return "";
    });

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void setServices(DynamicPropertyRegistry properties) {
        properties.add("shop.suppliers", () -> "{north: '%s/{product}', mute: '%s/{product}'}".formatted(NORTH.address(), MUTE.address()));
        properties.add("shop.mail-service", MAIL::address);
    }

    @AfterAll
    static void close() {
        NORTH.close();
        MUTE.close();
        MAIL.close();
    }

    private RestClient client() {
        return RestClient.create("http://localhost:" + port);
    }

    @Test
    void twelve_callers_with_three_queries_each_share_ten_connections() throws InterruptedException {
        List<Integer> requests = IntStream.range(0, 600).boxed().toList();
        RestClient client = client();

        List<Customer> customers = FanOut.limit(12)
                .map(requests, i -> Objects.requireNonNull(client.get().uri("/customers/{id}", 1 + i % 90).retrieve().body(Customer.class)));

        assertThat(customers).hasSize(600).allSatisfy(customer -> assertThat(customer.orders()).hasSize(10));
    }

    @Test
    void an_unresponsive_supplier_is_listed_as_missing(@Autowired FanOut suppliers, @Autowired SupplierClient client)
            throws InterruptedException {
        var impatient = new OfferController(suppliers.withTaskTimeout(Duration.ofMillis(100)), client);

        assertThat(impatient.offers("lamp").missing()).contains("mute");
    }

    @Test
    void a_failing_supplier_does_not_affect_the_other_offers() {
        Offers offers = client().get().uri("/offers/desk").retrieve().body(Offers.class);

        assertThat(offers).isEqualTo(new Offers(List.of(new Offer("north", 5)), List.of("mute")));
    }

    @Test
    void a_request_that_exceeds_the_client_deadline_returns_504() {
        ProblemDetail problem = client().get()
                .uri("/offers/lamp")
                .header("X-Request-Timeout-Ms", "100")
                .exchange((_, response) -> response.bodyTo(ProblemDetail.class));

        assertThat(problem).isNotNull().extracting(ProblemDetail::getStatus).isEqualTo(504);
    }

    @Test
    void a_price_is_streamed_while_later_prices_are_still_pending() throws IOException {
        try (InputStream prices = URI.create("http://localhost:" + port + "/prices.csv?supplier=mute&products=2").toURL().openStream()) {
            assertThat(prices.readNBytes(3)).asString(StandardCharsets.US_ASCII).isEqualTo("0,7");
        } finally {
            SECOND_PRICE.countDown();
        }
    }

    @Test
    void a_client_disconnect_cancels_the_remaining_supplier_calls() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET /prices.csv?supplier=north&products=1000000000 HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(1000)).hasSize(1000);
            assertThat(FanOut.running()).isNotEmpty();
        }

        await().forever().until(() -> FanOut.running().isEmpty());
        assertThat(PRICES).hasValueGreaterThan(0);
    }

    @Test
    void placing_an_order_sends_a_receipt() throws InterruptedException {
        client().post().uri("/customers/99/orders").body("lamp").retrieve().toBodilessEntity();

        assertThat(MAILS.take()).isEqualTo("customer 99 has bought lamp");
    }
}
