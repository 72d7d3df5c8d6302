package dev.braid.spring;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Rate;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests that shared rate limits follow a Spring Cloud refresh, and that their metrics follow too. */
@ExtendWith(OutputCaptureExtension.class)
class RateRefreshTest {

    private static final String RATE = "braid.rates.partner-api.";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    BraidAutoConfiguration.class, BraidRefreshAutoConfiguration.class, BraidObservationAutoConfiguration.class))
            .withBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry())
            .withPropertyValues(RATE + "attempts=100");

    private static void refresh(ConfigurableApplicationContext context, Map<String, Object> changed) {
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("changed", changed));
        context.publishEvent(new EnvironmentChangeEvent(context, changed.keySet()));
    }

    private static double publishedLimit(ConfigurableApplicationContext context) {
        return context.getBean(MeterRegistry.class).get("braid.rate.limit").tag("braid.rate.name", "partner-api").gauge().value();
    }

    @Test
    void a_rate_limit_and_its_gauge_follow_the_attempts_property() {
        application.run(context -> {
            refresh(context, Map.of(RATE + "attempts", "40"));
            assertThat(publishedLimit(context)).isEqualTo(40);

            refresh(context, Map.of(RATE + "attempts", "100"));
            assertThat(publishedLimit(context)).isEqualTo(100);
        });
    }

    @Test
    void an_unrelated_refresh_keeps_the_limit_that_the_application_has_set() {
        application.run(context -> {
            context.getBean(Rate.class).resize(7);

            refresh(context, Map.of("other", "1"));

            assertThat(publishedLimit(context)).isEqualTo(7);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "many"})
    void invalid_attempts_are_logged_and_leave_the_limit_unchanged(String attempts, CapturedOutput output) {
        application.run(context -> {
            refresh(context, Map.of(RATE + "attempts", attempts));

            assertThat(publishedLimit(context)).isEqualTo(100);
            assertThat(output).contains("braid.rates.partner-api: the rate limit was not resized");
        });
    }

    @Test
    void attempts_for_a_longer_period_are_not_applied_to_the_old_period(CapturedOutput output) {
        application.run(context -> {
            refresh(context, Map.of(RATE + "attempts", "6000", RATE + "period", "1m"));

            assertThat(publishedLimit(context)).isEqualTo(100);
            assertThat(output).contains("changing the period requires a restart");
        });
    }

    @Test
    void a_new_burst_is_reported_as_not_applied_but_the_attempts_still_change(CapturedOutput output) {
        application.run(context -> {
            refresh(context, Map.of(RATE + "attempts", "40", RATE + "burst", "5"));

            assertThat(publishedLimit(context)).isEqualTo(40);
            assertThat(output).contains("only after a restart");
        });
    }

    @Test
    void a_rate_limit_that_an_environment_variable_also_configures_follows_a_refresh(CapturedOutput output) {
        var variables = new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of("BRAID_RATES_PARTNERAPI_PERIOD", "1m"));
        application.withInitializer(context -> context.getEnvironment().getPropertySources().addFirst(variables)).run(context -> {
            refresh(context, Map.of(RATE + "attempts", "40"));

            assertThat(publishedLimit(context)).isEqualTo(40);
            assertThat(output).doesNotContain("not resized");
        });
    }

    @Test
    void a_rate_limit_per_session_does_not_fail_startup() {
        application.withBean("perUser", Rate.class, () -> Rate.of(1, ofSeconds(1)), bean -> bean.setScope("session"))
                .run(context -> assertThat(publishedLimit(context)).isEqualTo(100));
    }
}
