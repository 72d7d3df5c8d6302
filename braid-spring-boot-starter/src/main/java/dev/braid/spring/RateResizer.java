package dev.braid.spring;

import dev.braid.Rate;
import dev.braid.spring.FanOutProperties.RateProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Resizes shared rate limits when their properties change at runtime. */
final class RateResizer implements ApplicationListener<EnvironmentChangeEvent> {

    private static final Log LOG = LogFactory.getLog(RateResizer.class);

    private final Environment environment;
    private final ListableBeanFactory beans;

    /** The properties that were last applied to each rate limit. An unrelated refresh must not undo the application's own resize. */
    private final Map<String, RateProperties> applied = new HashMap<>();

    RateResizer(Environment environment, ListableBeanFactory beans) {
        this.environment = environment;
        this.beans = beans;
    }

    @Override
    public synchronized void onApplicationEvent(EnvironmentChangeEvent event) {
        beans.getBeanProvider(BraidProperties.class).ifAvailable(atStartup -> atStartup.rates().forEach(this::refresh));
    }

    private void refresh(String name, RateProperties initial) {
        if (!beans.containsBean(name)) {
            return; // only an environment variable's spelling of another name
        }
        String prefix = BraidProperties.RATES + "." + name;
        try {
            RateProperties given = Binder.get(environment)
                    .bind(ConfigurationPropertyName.adapt(prefix, '.'), Bindable.of(RateProperties.class))
                    .orElse(null);
            if (given == null || given.attempts() == null || given.equals(applied.getOrDefault(name, initial))) {
                return;
            }
            if (!given.period().equals(initial.period())) { // the new attempts would be wrong for the old period
                throw new IllegalArgumentException("changing the period requires a restart; set the attempts per " + initial.period());
            }
            beans.getBean(name, Rate.class).resize(given.attempts());
            applied.put(name, given);
            if (!Objects.equals(given.burst(), initial.burst()) || given.slidingWindow() != initial.slidingWindow()) {
                LOG.warn(prefix + ": changes to burst and sliding-window take effect only after a restart");
            }
        } catch (RuntimeException e) {
            // Rethrowing would prevent the remaining listeners from receiving the event.
            LOG.error(prefix + ": the rate limit was not resized: " + e.getMessage());
        }
    }
}
