package dev.braid.spring;

import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.micrometer.MicrometerMetrics;
import dev.braid.micrometer.MicrometerObservations;
import dev.braid.opentelemetry.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Adds tracing and metrics to all policies, and metrics to all permit pools, if the application has a tracer or a meter registry. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
            "org.springframework.boot.micrometer.tracing.brave.autoconfigure.BraveAutoConfiguration",
            "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration"
        })
@EnableConfigurationProperties(TracingProperties.class)
class BraidObservationAutoConfiguration {

    @Bean
    @ConditionalOnBean(OpenTelemetry.class)
    @ConditionalOnMissingBean({Tracing.class, MicrometerObservations.class})
    Tracing braidTracing(OpenTelemetry openTelemetry, TracingProperties properties) {
        Tracing tracing = Tracing.of(openTelemetry);
        return properties.taskSpans() == 0 ? tracing.withoutTaskSpans() : tracing.withTaskSpans(properties.taskSpans());
    }

    @Bean
    @ConditionalOnBean(Tracing.class)
    FanOutCustomizer braidTracingCustomizer(Tracing tracing) {
        return (_, policy) -> policy.withObserver(tracing);
    }

    /** Traces through Micrometer observations if the application uses a tracer other than OpenTelemetry, such as Brave. */
    @Bean
    @ConditionalOnBean(value = ObservationRegistry.class, type = "io.micrometer.tracing.Tracer")
    @ConditionalOnMissingBean({Tracing.class, MicrometerObservations.class})
    MicrometerObservations braidObservations(ObservationRegistry registry, TracingProperties properties) {
        return new MicrometerObservations(registry).withObservedTasks(properties.taskSpans());
    }

    @Bean
    @ConditionalOnBean(MicrometerObservations.class)
    FanOutCustomizer braidObservationsCustomizer(MicrometerObservations observations) {
        return (_, policy) -> policy.withObserver(observations);
    }

    @Bean
    @ConditionalOnBean(MeterRegistry.class)
    @ConditionalOnMissingBean
    MicrometerMetrics braidMetrics(MeterRegistry registry) {
        return new MicrometerMetrics(registry);
    }

    @Bean
    @ConditionalOnBean(MicrometerMetrics.class)
    FanOutCustomizer braidMetricsCustomizer(MicrometerMetrics metrics) {
        return (_, policy) -> policy.withObserver(metrics);
    }

    @Bean
    @ConditionalOnBean(MicrometerMetrics.class)
    SmartInitializingSingleton braidPermitMetrics(MicrometerMetrics metrics, Map<String, Permits> permits) {
        return () -> permits.forEach(metrics::watch);
    }

    /** Watches only singletons, because a rate limit in another scope, such as a session, cannot be created at startup. */
    @Bean
    @ConditionalOnBean(MicrometerMetrics.class)
    SmartInitializingSingleton braidRateMetrics(MicrometerMetrics metrics, ListableBeanFactory beans) {
        return () -> beans.getBeansOfType(Rate.class, false, false).forEach(metrics::watch);
    }
}
