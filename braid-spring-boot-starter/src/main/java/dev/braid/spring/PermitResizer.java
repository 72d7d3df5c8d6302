package dev.braid.spring;

import dev.braid.Permits;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Resizes permit pools when their properties change at runtime. */
final class PermitResizer implements ApplicationListener<EnvironmentChangeEvent> {

    private static final Log LOG = LogFactory.getLog(PermitResizer.class);

    private final Environment environment;
    private final ListableBeanFactory beans;

    PermitResizer(Environment environment, ListableBeanFactory beans) {
        this.environment = environment;
        this.beans = beans;
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        for (String name : beans.getBeanNamesForType(Permits.class)) {
            String property = BraidProperties.PERMITS + "." + name;
            try {
                Binder.get(environment)
                        .bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(Integer.class))
                        .ifBound(beans.getBean(name, Permits.class)::resize);
            } catch (RuntimeException e) {
                // Rethrowing would prevent the remaining listeners from receiving the event.
                LOG.error(property + "=" + environment.getProperty(property) + ": the pool was not resized: " + e.getMessage());
            }
        }
    }
}
