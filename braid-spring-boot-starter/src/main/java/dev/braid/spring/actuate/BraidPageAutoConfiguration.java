package dev.braid.spring.actuate;

import dev.braid.spring.FanOutCustomizer;
import dev.braid.view.EmbeddedPage;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * Registers the {@code fanoutpage} endpoint and records runs for its live dashboard. Applies only if the endpoint is exposed, and both
 * Actuator and {@code braid-view} are on the class path.
 */
@AutoConfiguration
@ConditionalOnClass({ConditionalOnAvailableEndpoint.class, EmbeddedPage.class})
@ConditionalOnAvailableEndpoint(endpoint = FanOutPageEndpoint.class)
@ImportRuntimeHints(PageHints.class)
class BraidPageAutoConfiguration {

    @Bean
    EmbeddedPage braidPage() {
        return new EmbeddedPage();
    }

    @Bean
    FanOutPageEndpoint braidFanOutPageEndpoint(EmbeddedPage page) {
        return new FanOutPageEndpoint(page);
    }

    @Bean
    FanOutCustomizer braidPageCustomizer(EmbeddedPage page) {
        return (_, policy) -> policy.withObserver(page);
    }
}
