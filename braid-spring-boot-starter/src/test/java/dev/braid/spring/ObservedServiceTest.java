package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Tests the spans and metrics of a service that makes HTTP calls in tasks. */
@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {"braid.fan-out.prices.limit=4", "braid.permits.backend=8", "management.tracing.sampling.probability=1.0"})
@Tag("slow")
class ObservedServiceTest {

    /** The exporter must not be a bean, or Spring Boot would export every span to it again in a batch a few seconds later. */
    private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import(Shop.class)
    static class Application {

        @Bean
        SpanProcessor processor() {
            return SimpleSpanProcessor.create(SPANS);
        }
    }

    @RestController
    static class Shop {

        private final FanOut prices;
        private final RestClient client;

        Shop(FanOut prices, RestClient.Builder client) {
            this.prices = prices;
            this.client = client.build();
        }

        @GetMapping("/total/{port}")
        int total(@PathVariable int port) throws InterruptedException {
            return prices.map(List.of(1, 2), item -> Objects.requireNonNull(client.get()
                            .uri("http://localhost:{port}/price/{item}", port, item)
                            .retrieve()
                            .body(Integer.class)))
                    .stream()
                    .mapToInt(Integer::intValue)
                    .sum();
        }

        @GetMapping("/price/{item}")
        int price(@PathVariable int item) {
            return 10 * item;
        }
    }

    @LocalServerPort
    private int port;

    @Autowired
    private SdkTracerProvider tracing;

    @Autowired
    private MeterRegistry registry;

    @BeforeEach
    void reset() {
        SPANS.reset();
    }

    @Test
    void an_http_call_span_is_a_child_of_its_task_span() {
        String total = RestClient.create().get().uri("http://localhost:{port}/total/{port}", port, port).retrieve().body(String.class);

        assertThat(total).isEqualTo("30");
        assertThat(tracing.forceFlush().join(1, TimeUnit.MINUTES).isSuccess()).isTrue();
        List<SpanData> spans = SPANS.getFinishedSpanItems();
        List<SpanData> calls = spans.stream().filter(span -> span.getName().equals("http get")).toList();
        assertThat(calls).hasSize(2).allSatisfy(call -> assertThat(spans)
                .filteredOn(span -> span.getSpanId().equals(call.getParentSpanId()))
                .extracting(SpanData::getName)
                .containsExactly("prices task"));
        assertThat(spans)
                .filteredOn(span -> span.getName().equals("prices"))
                .extracting(SpanData::getParentSpanId)
                .containsExactly(spans.getLast().getSpanId());
    }

    @Test
    void metrics_are_published_for_tasks_and_permits() {
        RestClient.create().get().uri("http://localhost:{port}/total/{port}", port, port).retrieve().toBodilessEntity();

        assertThat(registry.get("braid.task.duration").tags("braid.run.name", "prices", "braid.task.outcome", "success").timer().count())
                .isGreaterThanOrEqualTo(2);
        assertThat(registry.get("braid.permit.limit").tag("braid.permit.name", "backend").gauge().value()).isEqualTo(8);
    }
}
