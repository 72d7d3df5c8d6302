package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Tests how many spans a run creates in a Spring Boot application. */
@Tag("slow")
class SpanNumberTest {

    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final SpanProcessor processor = SimpleSpanProcessor.create(spans);

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    /** Spring Boot copies the trace and span IDs into the MDC. Reading those IDs must not force a span to start for every task. */
    @Test
    void trivial_tasks_create_no_more_spans_in_spring_boot_than_with_the_plain_sdk() throws InterruptedException {
        var builder = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("management.tracing.sampling.probability=1.0")
                .initializers(context -> ((GenericApplicationContext) context).registerBean(SpanProcessor.class, () -> processor));
        try (ConfigurableApplicationContext application = builder.run()) {
            FanOut fanOut = application.getBean(FanOut.class);

            List<String> ids = fanOut.map(IntStream.range(0, 20_000).boxed().toList(), _ -> String.valueOf(MDC.get("spanId")));

            assertThat(ids).noneMatch("null"::equals);
            assertThat(spans.getFinishedSpanItems()).hasSizeBetween(1_100, 1_400);
        }
    }

    @Test
    void setting_task_spans_to_zero_disables_task_spans() {
        var sdk = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(processor).build())
                .build();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class, BraidObservationAutoConfiguration.class))
                .withBean(OpenTelemetry.class, () -> sdk)
                .withPropertyValues("braid.tracing.task-spans=0")
                .run(context -> {
                    context.getBean(FanOut.class).map(List.of(1, 2, 3), i -> i);

                    assertThat(spans.getFinishedSpanItems()).hasSize(1);
                });
    }
}
