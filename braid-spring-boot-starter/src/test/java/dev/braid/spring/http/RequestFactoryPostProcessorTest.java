package dev.braid.spring.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.JdkClientHttpRequestFactoryBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Tests whether HTTP calls are cancellable when the application declares its own request factory builder. */
class RequestFactoryPostProcessorTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidHttpClientAutoConfiguration.class));

    @Configuration(proxyBeanMethods = false)
    static class OfTheInterface {

        @Bean
        ClientHttpRequestFactoryBuilder<?> requestFactories() {
            return ClientHttpRequestFactoryBuilder.jdk();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OfItsClass {

        @Bean
        JdkClientHttpRequestFactoryBuilder requestFactories() {
            return ClientHttpRequestFactoryBuilder.jdk();
        }
    }

    @Test
    void a_builder_declared_by_its_interface_creates_cancellable_request_factories() {
        application.withUserConfiguration(OfTheInterface.class).run(context -> assertThat(
                        context.getBean(ClientHttpRequestFactoryBuilder.class).build())
                .isInstanceOf(ContextRequestFactory.class));
    }

    @Test
    void a_builder_declared_by_its_concrete_class_is_not_wrapped() {
        application.withUserConfiguration(OfItsClass.class).run(context -> assertThat(context)
                .hasSingleBean(JdkClientHttpRequestFactoryBuilder.class));
    }
}
