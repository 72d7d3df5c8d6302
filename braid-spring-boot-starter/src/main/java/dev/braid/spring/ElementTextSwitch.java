package dev.braid.spring;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Passes {@code braid.element-text=false} on to the system property of the same name, before any bean can run tasks. The setting applies to
 * the whole process and outlives the application context, so that errors during shutdown show no text either.
 */
final class ElementTextSwitch implements BeanFactoryPostProcessor {

    private static final String PROPERTY = "braid.element-text";

    private final Environment environment;

    ElementTextSwitch(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (Boolean.FALSE.equals(Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(true))) {
            System.setProperty(PROPERTY, "false");
        }
    }
}
