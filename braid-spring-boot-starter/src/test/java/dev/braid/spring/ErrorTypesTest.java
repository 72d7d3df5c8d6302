package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.opentelemetry.Tracing;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class ErrorTypesTest {

    @Test
    void metrics_use_the_error_types_configured_on_the_tracing_bean() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class, BraidObservationAutoConfiguration.class))
                .withPropertyValues("braid.fan-out.prices.limit=4")
                .withBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry())
                .withBean(Tracing.class, () -> Tracing.of(OpenTelemetry.noop()).withErrorTypes(_ -> "503"))
                .run(context -> {
                    FanOut prices = context.getBean("prices", FanOut.class).withRetry(Retry.times(1));

                    assertThatIOException().isThrownBy(() -> prices.forEach(List.of(1), _ -> {
                        throw new IOException();
                    }));

                    assertThat(context.getBean(SimpleMeterRegistry.class).getMeters())
                            .filteredOn(meter -> "503".equals(meter.getId().getTag("error.type")))
                            .extracting(meter -> meter.getId().getName())
                            .contains("braid.task.duration", "braid.task.retries", "braid.run.duration");
                });
    }
}
