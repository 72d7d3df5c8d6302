package dev.braid.spring;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Copies {@code braid.element-text} to the system property of the same name before any bean can run tasks. The setting applies to the whole
 * process and outlives the application context, so it also covers errors during shutdown.
 *
 * <p>{@code false} always wins. {@code true} never replaces a system property, and lasts only until the next application context starts.
 * Otherwise, that context would read the copy, which takes precedence over a {@code false} in its configuration files.
 */
final class ElementTextSwitch implements BeanFactoryPostProcessor {

    private static final String PROPERTY = "braid.element-text";

    /** An instance of its own, whose identity tells the copy from a system property that the user has set. */
    private static final String COPIED_TRUE = String.valueOf("true".toCharArray());

    private final Environment environment;

    ElementTextSwitch(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        System.getProperties().computeIfPresent(PROPERTY, (_, value) -> value == COPIED_TRUE ? null : value);
        Binder.get(environment).bind(PROPERTY, Boolean.class).ifBound(isEnabled -> {
            if (isEnabled) {
                System.getProperties().putIfAbsent(PROPERTY, COPIED_TRUE);
            } else {
                System.setProperty(PROPERTY, "false");
            }
        });
    }
}
