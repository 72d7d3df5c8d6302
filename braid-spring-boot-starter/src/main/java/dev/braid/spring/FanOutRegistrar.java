package dev.braid.spring;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.spring.FanOutProperties.RateProperties;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/** Registers a bean for each configured policy, permit pool and rate limit, plus the default policy {@value #DEFAULT}. */
final class FanOutRegistrar implements ImportBeanDefinitionRegistrar {

    static final String DEFAULT = "fanOut";

    private final Environment environment;

    FanOutRegistrar(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        for (String name : withoutVariables(policies(environment).keySet())) {
            register(registry, BraidProperties.FAN_OUT, name, FanOut.class, FanOutFactory.POLICY_METHOD);
        }
        if (!registry.isBeanNameInUse(DEFAULT)) {
            // Do not mark this as a fallback bean. If there were exactly one other policy, Spring would inject that policy even into a
            // parameter named fanOut.
            register(registry, BraidProperties.FAN_OUT, DEFAULT, FanOut.class, FanOutFactory.POLICY_METHOD);
        }
        for (String name : withoutVariables(bind(environment, BraidProperties.PERMITS, Integer.class).keySet())) {
            register(registry, BraidProperties.PERMITS, name, Permits.class, FanOutFactory.PERMITS_METHOD);
        }
        for (String name : withoutVariables(bind(environment, BraidProperties.RATES, RateProperties.class).keySet())) {
            register(registry, BraidProperties.RATES, name, Rate.class, FanOutFactory.RATE_METHOD);
        }
    }

    /** Returns the properties of all policies, keyed by policy name. */
    static Map<String, FanOutProperties> policies(Environment environment) {
        return bind(environment, BraidProperties.FAN_OUT, FanOutProperties.class);
    }

    /** Binds the properties under this prefix, keyed by bean name. An unknown property causes an exception. */
    private static <T> Map<String, T> bind(Environment environment, String prefix, Class<T> type) {
        var strict = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
        return Binder.get(environment, strict).bind(prefix, Bindable.mapOf(String.class, type)).orElse(Map.of());
    }

    /**
     * Removes the duplicate names that environment variables introduce. For example, if the policy {@code link-check} exists,
     * {@code BRAID_FANOUT_LINKCHECK_LIMIT} configures it and must not create a second policy named {@code linkcheck}.
     */
    private static Set<String> withoutVariables(Set<String> names) {
        Set<String> asVariables = names.stream()
                .filter(name -> !name.equals(asInVariable(name)))
                .map(FanOutRegistrar::asInVariable)
                .collect(Collectors.toSet());
        return names.stream().filter(name -> !asVariables.contains(name)).collect(Collectors.toSet());
    }

    static String asInVariable(String name) {
        return name.replace("-", "").toLowerCase(Locale.ROOT);
    }

    private static void register(BeanDefinitionRegistry registry, String property, String name, Class<?> type, String method) {
        RootBeanDefinition bean = new RootBeanDefinition();
        // Spring shows this description in errors about ambiguous or duplicate beans.
        bean.setResourceDescription(property + "." + name);
        bean.setTargetType(type);
        bean.setFactoryBeanName(BraidAutoConfiguration.FACTORY);
        bean.setFactoryMethodName(method);
        bean.getConstructorArgumentValues().addGenericArgumentValue(name);
        registry.registerBeanDefinition(name, bean);
        String parameterName = parameterName(name);
        if (!parameterName.equals(name)) {
            registry.registerAlias(name, parameterName);
        }
    }

    /** Converts a name such as {@code link-check} to {@code linkCheck}, so that Spring can match it to a Java parameter name. */
    static String parameterName(String name) {
        StringBuilder joined = new StringBuilder();
        for (String word : name.split("-")) {
            joined.append(joined.isEmpty() || word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return joined.toString();
    }
}
