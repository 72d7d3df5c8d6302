package dev.braid.spring.web;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/** Gives WebFlux the same error responses as Spring MVC. See {@link CancellationWebExceptionHandler} for why the order matters. */
@AutoConfiguration(beforeName = "org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ConditionalOnBooleanProperty(name = "braid.web.errors.enabled", matchIfMissing = true)
@EnableConfigurationProperties(WebProperties.class)
class BraidWebFluxAutoConfiguration {

    @Bean
    CancellationWebExceptionHandler braidCancellationWebExceptionHandler(WebProperties properties, ListableBeanFactory beans) {
        return new CancellationWebExceptionHandler(properties.errors(), beans);
    }
}
