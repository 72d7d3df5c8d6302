package dev.braid.spring.reactive;

import dev.braid.spring.FanOutCustomizer;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Schedulers;

/** Warns about calls that block an event loop, and about properties that have no effect in WebFlux. */
@AutoConfiguration
@ConditionalOnClass(Schedulers.class)
class BraidReactiveAutoConfiguration {

    private static final String WEB = "braid.web";

    @Bean
    FanOutCustomizer braidEventLoopWarning() {
        return (name, policy) -> policy.withPropagator(new EventLoopPropagator(name));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class WebFluxConfiguration {

        @Bean
        SmartInitializingSingleton braidWebPropertiesWarning(Environment environment) {
            return () -> {
                Map<String, Object> given = Binder.get(environment)
                        .bind(WEB, Bindable.mapOf(String.class, Object.class))
                        .orElse(Map.of());
                List<String> ignored = given.keySet().stream().filter(key -> !key.equalsIgnoreCase("errors")).toList();
                if (!ignored.isEmpty()) {
                    LogFactory.getLog(BraidReactiveAutoConfiguration.class)
                            .warn("These properties under " + WEB + " apply only to Spring MVC and have no effect in WebFlux: "
                                    + ignored
                                    + ". Set a timeout on each policy instead, with braid.fan-out.<name>.timeout");
                }
            };
        }
    }
}
