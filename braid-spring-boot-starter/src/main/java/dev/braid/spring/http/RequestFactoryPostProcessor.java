package dev.braid.spring.http;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.restclient.RestTemplateBuilder;

/** Wraps the builder bean that creates the request factories for all {@code RestClient}s and HTTP interfaces. */
@SuppressWarnings("removal") // Spring Boot's test support still uses RestTemplateBuilder
record RequestFactoryPostProcessor(ConfigurableListableBeanFactory beans) implements BeanPostProcessor {

    private record Builder(ClientHttpRequestFactoryBuilder<?> wrapped) implements ClientHttpRequestFactoryBuilder<ContextRequestFactory> {

        @Override
        public ContextRequestFactory build(@Nullable HttpClientSettings settings) {
            return new ContextRequestFactory(wrapped.build(settings));
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return switch (bean) {
            case ClientHttpRequestFactoryBuilder<?> builder when isReplaceable(name) -> new Builder(builder);
            // Restore the original builder, because TestRestTemplate inspects the builder's class to configure its client.
            case RestTemplateBuilder templates when templates.requestFactoryBuilder() instanceof Builder(var builder) ->
                templates.requestFactoryBuilder(builder);
            default -> bean;
        };
    }

    /** Returns whether the bean is declared by its interface type, so that no injection point relies on its concrete class. */
    private boolean isReplaceable(String name) {
        return beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name).getResolvableType().resolve() == ClientHttpRequestFactoryBuilder.class;
    }
}
