package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.context.annotation.Lazy;

/** Tests that startup fails with a helpful message if Spring tries to proxy a {@link FanOut}, which is a sealed interface. */
class ProxiedFanOutTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));

    @Configuration(proxyBeanMethods = false)
    static class LazyParameter {

        record Crawler(FanOut fanOut) {}

        @Bean
        Crawler crawler(@Lazy FanOut fanOut) {
            return new Crawler(fanOut);
        }
    }

    static class LazyConstructor {

        LazyConstructor(@Lazy FanOut fanOut) {}
    }

    static class LazyField {

        @Lazy
        @Autowired
        FanOut fanOut;
    }

    @ParameterizedTest
    @ValueSource(classes = {LazyParameter.class, LazyConstructor.class, LazyField.class})
    void lazy_injection_fails_with_a_message_that_suggests_ObjectProvider(Class<?> service) {
        application.withUserConfiguration(service).run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("remove @Lazy, or inject an ObjectProvider<FanOut>"));
    }

    @Aspect
    static class Auditor {

        @Before("bean(fan*)")
        void audit() {}
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAspectJAutoProxy
    static class Audited {

        @Bean
        Auditor auditor() {
            return new Auditor();
        }
    }

    /** Covers both interface proxies and class proxies. Spring Boot uses class proxies by default. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_aspect_on_a_policy_fails_with_a_message_that_suggests_a_pointcut_exclusion(boolean ofClasses) {
        ApplicationContextRunner audited = ofClasses
                ? application.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class)).withUserConfiguration(Auditor.class)
                : application.withUserConfiguration(Audited.class);
        audited.run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("exclude it from the pointcut: && !within(dev.braid..*)"));
    }
}
