package dev.braid.spring.actuate;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Registers the {@code fanout} endpoint if Actuator is on the class path and the endpoint is exposed. */
@AutoConfiguration
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
class BraidEndpointAutoConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint
    FanOutEndpoint braidFanOutEndpoint() {
        return new FanOutEndpoint();
    }
}
