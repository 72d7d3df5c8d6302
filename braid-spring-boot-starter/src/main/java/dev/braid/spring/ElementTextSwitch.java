package dev.braid.spring;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Copies {@code braid.element-text=false} to the system property of the same name before any bean can run tasks. The setting applies to the
 * whole process and outlives the application context, so element text also stays hidden in errors during shutdown.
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
