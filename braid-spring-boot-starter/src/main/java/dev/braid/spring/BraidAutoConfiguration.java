package dev.braid.spring;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Registers a bean for each policy, permit pool and rate limit that is configured in the properties. */
@AutoConfiguration
@EnableConfigurationProperties(BraidProperties.class)
@Import(FanOutRegistrar.class)
class BraidAutoConfiguration {

    static final String FACTORY = "braidFanOutFactory";

    @Bean(FACTORY)
    FanOutFactory fanOutFactory(BraidProperties properties, ObjectProvider<FanOutCustomizer> customizers, BeanFactory beans) {
        return new FanOutFactory(properties, customizers, beans);
    }

    @Bean
    static FanOutInjectionConfigurer braidFanOutInjectionConfigurer() {
        return new FanOutInjectionConfigurer();
    }

    @Bean
    static ElementTextSwitch braidElementTextSwitch(Environment environment) {
        return new ElementTextSwitch(environment);
    }
}
