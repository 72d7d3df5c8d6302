package dev.braid.spring.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tests calling Braid from WebFlux controllers. */
@ExtendWith(OutputCaptureExtension.class)
class WebFluxTest {

    private static final CountDownLatch ASKED = new CountDownLatch(1);
    private static final CountDownLatch INTERRUPTED = new CountDownLatch(1);

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import(Controller.class)
    static class Application {}

    @RestController
    static class Controller {

        private final FanOut prices;

        Controller(FanOut prices) {
            this.prices = prices;
        }

        @GetMapping("/blocking")
        Mono<Integer> blocking() throws InterruptedException {
            return Mono.just(prices.map(List.of(1, 2), item -> item).size());
        }

        @GetMapping("/published")
        Flux<String> published() {
            return JdkFlowAdapter.flowPublisherToFlux(
                    Pipeline.of("lamp", "desk").parallel(prices, item -> item + " 7 ").publisher());
        }

        @GetMapping("/prices")
        Mono<List<String>> prices() {
            return Mono.fromCallable(() -> prices.map(List.of("lamp", "desk"), this::price)).subscribeOn(Schedulers.boundedElastic());
        }

        private String price(String item) throws InterruptedException {
            if (item.equals("desk")) {
                ASKED.countDown();
                try {
                    new CountDownLatch(1).await();
                } finally {
                    INTERRUPTED.countDown();
                }
            }
            return item;
        }
    }

    private static ConfigurableApplicationContext application;
    private static int port;

    @BeforeAll
    static void start(CapturedOutput output) {
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.REACTIVE)
                .run("--server.port=0", "--server.address=127.0.0.1", "--braid.web.timeout=5s", "--braid.fan-out.prices.limit=4");
        port = application.getEnvironment().getRequiredProperty("local.server.port", int.class);
        assertThat(output)
                .contains("These properties under braid.web apply only to Spring MVC and have no effect in WebFlux: [timeout]")
                .contains("braid.fan-out.<name>.timeout");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static String get(String path) throws IOException {
        try (InputStream response = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(response.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void blocking_the_event_loop_logs_one_warning(CapturedOutput output) throws IOException {
        assertThat(get("/published")).isEqualTo("lamp 7 desk 7 ");
        assertThat(output).doesNotContain("called on the event loop");

        get("/blocking");
        get("/blocking");

        assertThat(output).containsOnlyOnce("prices: called on the event loop");
    }

    @Test
    void a_client_disconnect_cancels_the_tasks(CapturedOutput output) throws Exception {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.getOutputStream().write("GET /prices HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            ASKED.await();
        }
        INTERRUPTED.await();
        await().forever().until(() -> FanOut.running().isEmpty());

        assertThat(output).doesNotContain("called on the event loop", "ERROR");
    }
}
