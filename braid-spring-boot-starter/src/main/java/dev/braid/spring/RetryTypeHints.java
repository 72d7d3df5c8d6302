package dev.braid.spring;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** Registers the exception classes listed in {@code retry.on} and {@code retry.unless} for reflection in a native image. */
final class RetryTypeHints implements BeanFactoryInitializationAotProcessor {

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
        Map<String, FanOutProperties> policies = FanOutRegistrar.policies(beans.getBean(Environment.class));
        return (context, _) -> {
            ReflectionHints reflection = context.getRuntimeHints().reflection();
            policies.values().stream().flatMap(RetryTypeHints::types).forEach(type -> reflection.registerType(type));
        };
    }

    private static Stream<Class<? extends Throwable>> types(FanOutProperties policy) {
        return policy.retry() == null ? Stream.empty() : Stream.concat(policy.retry().on().stream(), policy.retry().unless().stream());
    }
}
