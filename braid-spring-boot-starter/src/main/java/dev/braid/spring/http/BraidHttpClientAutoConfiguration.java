package dev.braid.spring.http;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.restclient.RestClientCustomizer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Aborts HTTP calls when the caller's context is cancelled. This applies to the clients that Spring Boot builds, and to the HTTP interfaces
 * that use them.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "braid.http-clients.enabled", matchIfMissing = true)
class BraidHttpClientAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RestClientCustomizer.class)
    static class BlockingConfiguration {

        @Bean
        static BeanPostProcessor braidRequestFactoryPostProcessor(ConfigurableListableBeanFactory beans) {
            return new RequestFactoryPostProcessor(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebClientCustomizer.class)
    static class ReactiveConfiguration {

        @Bean
        WebClientCustomizer braidWebClientCustomizer() {
            return client -> client.filter(new ContextExchangeFilter());
        }
    }
}
