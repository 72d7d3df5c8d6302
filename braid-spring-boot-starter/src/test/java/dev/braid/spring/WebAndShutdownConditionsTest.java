package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.spring.internal.ApplicationRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.DispatcherServlet;

/** Tests the conditions that enable the web and shutdown auto-configurations. */
class WebAndShutdownConditionsTest {

    private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(
            BraidAutoConfiguration.class,
            ClassUtils.resolveClassName("dev.braid.spring.shutdown.BraidShutdownAutoConfiguration", null),
            ClassUtils.resolveClassName("dev.braid.spring.web.BraidWebAutoConfiguration", null));

    private final WebApplicationContextRunner web = new WebApplicationContextRunner().withConfiguration(CONFIGURATIONS);

    @ParameterizedTest
    @CsvSource({
        "braid.web.enabled, braidRequestCancellationFilter",
        "braid.web.enabled, braidAsyncSupport",
        "braid.web.errors.enabled, braidCancellationExceptionResolver",
        "braid.shutdown.enabled, braidShutdownLifecycle"
    })
    void each_feature_can_be_disabled_by_a_property(String property, String bean) {
        web.run(context -> assertThat(context).hasBean(bean));
        web.withPropertyValues(property + "=false").run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(bean));
    }

    @Test
    void a_non_web_application_gets_graceful_shutdown_but_no_request_filter() {
        new ApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .withClassLoader(new FilteredClassLoader(DispatcherServlet.class.getPackageName(), "jakarta.servlet"))
                .run(context -> assertThat(context)
                        .hasSingleBean(ApplicationRuns.class)
                        .hasBean("braidShutdownLifecycle")
                        .doesNotHaveBean("braidRequestCancellationFilter"));
    }

    @ParameterizedTest
    @CsvSource({
        "braid.web.timeout=-1s, the timeout must not be negative",
        "braid.web.path-timeouts.[/a]=-1s, braid.web.path-timeouts[/a]",
        "braid.web.errors.cancelled=200, an error status must be between 400 and 599"
    })
    void an_invalid_web_property_fails_startup(String property, String message) {
        web.withPropertyValues(property)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
    }
}
