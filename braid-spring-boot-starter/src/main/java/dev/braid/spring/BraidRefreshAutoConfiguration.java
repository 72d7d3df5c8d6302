package dev.braid.spring;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Resizes permit pools and rate limits when Spring Cloud refreshes the properties at runtime. */
@AutoConfiguration
@ConditionalOnClass(EnvironmentChangeEvent.class)
class BraidRefreshAutoConfiguration {

    @Bean
    PermitResizer braidPermitResizer(Environment environment, ListableBeanFactory beans) {
        return new PermitResizer(environment, beans);
    }

    @Bean
    RateResizer braidRateResizer(Environment environment, ListableBeanFactory beans) {
        return new RateResizer(environment, beans);
    }
}
