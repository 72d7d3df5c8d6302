package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Tests the trace of a product page request, which makes twelve HTTP calls. */
@SpringBootTest(properties = "management.tracing.sampling.probability=1.0")
@AutoConfigureMockMvc
class ProductPageSpansTest {

    private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();
    private static final LoopbackServer SECTIONS = new LoopbackServer(request -> request.getRequestURI().getPath());

    @TestConfiguration(proxyBeanMethods = false)
    static class Exporter {

        @Bean
        SpanProcessor spans() {
            return SimpleSpanProcessor.create(SPANS);
        }
    }

    @DynamicPropertySource
    static void setService(DynamicPropertyRegistry properties) {
        properties.add("shop.section-service", () -> SECTIONS.address() + "/{section}/{product}");
    }

    @AfterAll
    static void close() {
        SECTIONS.close();
    }

    @Autowired
    private MockMvcTester requests;

    @BeforeEach
    void reset() {
        SPANS.reset();
    }

    @Test
    void the_trace_has_a_span_for_the_run_and_for_each_task_and_http_call() {
        assertThat(requests.get().uri("/products/7")).hasStatusOk();

        Map<String, Long> spans = SPANS.getFinishedSpanItems().stream()
                .collect(Collectors.groupingBy(SpanData::getName, Collectors.counting()));
        assertThat(spans).containsEntry("sections", 1L).containsEntry("sections task", 12L).containsEntry("http get", 12L);
        assertThat(spans.values().stream().mapToLong(Long::longValue).sum()).as("%s", spans).isLessThanOrEqualTo(30);
    }
}
