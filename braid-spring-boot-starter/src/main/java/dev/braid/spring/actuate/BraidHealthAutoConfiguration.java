package dev.braid.spring.actuate;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;

/** Registers the {@code fanOut} health indicator if Spring Boot's health module is on the class path. */
@AutoConfiguration
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
class BraidHealthAutoConfiguration {

    @Bean
    @ConditionalOnEnabledHealthIndicator("fanout")
    FanOutHealthIndicator fanOutHealthIndicator() {
        return new FanOutHealthIndicator();
    }
}
