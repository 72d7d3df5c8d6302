package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import dev.braid.FanOut;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration;
import org.springframework.boot.micrometer.tracing.brave.autoconfigure.BraveAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests the spans of runs and tasks in an application that uses Brave, the Zipkin tracer. */
class BraveTest {

    private final Map<String, MutableSpan> spans = new ConcurrentHashMap<>();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    ObservationAutoConfiguration.class,
                    MicrometerTracingAutoConfiguration.class,
                    BraveAutoConfiguration.class,
                    BraidAutoConfiguration.class,
                    BraidObservationAutoConfiguration.class,
                    BraidPropagationAutoConfiguration.class))
            .withPropertyValues("management.tracing.sampling.probability=1.0")
            .withBean(SpanHandler.class, () -> new SpanHandler() {
                @Override
                public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                    spans.put(String.valueOf(span.name()), span);
                    return true;
                }
            });

    @Test
    void spans_are_nested_from_caller_to_run_to_task_to_function() {
        application.run(context -> {
            ObservationRegistry registry = context.getBean(ObservationRegistry.class);
            FanOut prices = context.getBean(FanOut.class).withName("prices");

            Observation.createNotStarted("caller", registry)
                    .observeChecked(() -> prices.map(List.of(1), _ -> Observation.createNotStarted("call", registry).observe(() -> 1)));

            assertThat(parentOf("call")).isEqualTo("prices task");
            assertThat(parentOf("prices task")).isEqualTo("prices");
            assertThat(parentOf("prices")).isEqualTo("caller");
        });
    }

    @Test
    void setting_task_spans_to_zero_disables_task_spans() {
        application.withPropertyValues("braid.tracing.task-spans=0").run(context -> {
            context.getBean(FanOut.class).withName("prices").map(List.of(1), _ -> 1);

            assertThat(spans).containsOnlyKeys("prices");
        });
    }

    private String parentOf(String name) {
        String parent = Objects.requireNonNull(spans.get(name)).parentId();
        return spans.entrySet().stream()
                .filter(span -> span.getValue().id().equals(parent))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("none");
    }
}
