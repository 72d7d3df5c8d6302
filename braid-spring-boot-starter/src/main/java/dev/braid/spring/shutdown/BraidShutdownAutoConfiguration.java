package dev.braid.spring.shutdown;

import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.spring.FanOutCustomizer;
import dev.braid.spring.internal.ApplicationRuns;
import dev.braid.spring.internal.JobDetector;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Gives the application's runs a common parent context, so that shutdown can wait for them and cancel them. */
@AutoConfiguration(afterName = "dev.braid.spring.cluster.BraidClusterAutoConfiguration")
@EnableConfigurationProperties({ShutdownProperties.class, LifecycleProperties.class})
class BraidShutdownAutoConfiguration {

    @Bean
    ApplicationRuns braidApplicationRuns() {
        return new ApplicationRuns();
    }

    @Bean
    FanOutCustomizer braidBaseContextCustomizer(ApplicationRuns runs, ConfigurableListableBeanFactory beans) {
        var jobs = new JobDetector(beans);
        return (_, policy) -> policy.withBaseContext(() -> runs.baseForCaller(jobs));
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "braid.shutdown.enabled", matchIfMissing = true)
    static ShutdownFinisher braidShutdownFinisher() {
        return new ShutdownFinisher();
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "braid.shutdown.enabled", matchIfMissing = true)
    ShutdownLifecycle braidShutdownLifecycle(
            ApplicationRuns runs,
            ShutdownFinisher finisher,
            ObjectProvider<MemberDrain> member,
            ShutdownProperties properties,
            LifecycleProperties phases,
            Environment environment) {
        Duration phase = phases.getTimeoutPerShutdownPhase();
        // In an immediate shutdown, the web server does not wait for requests, so runs are cancelled immediately too.
        boolean immediate = "immediate".equalsIgnoreCase(environment.getProperty("server.shutdown"));
        var lifecycle = new ShutdownLifecycle(
                runs, member.getIfAvailable(() -> MemberDrain.NONE), phase, immediate ? Duration.ZERO : properties.cancelAfter(phase));
        finisher.follow(lifecycle);
        return lifecycle;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnBooleanProperty(name = "braid.shutdown.enabled", matchIfMissing = true)
    static class WebFluxConfiguration {

        @Bean
        ReactiveRequestCounter braidReactiveRequestCounter(ApplicationRuns runs) {
            return new ReactiveRequestCounter(runs);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HazelcastEngine.class)
    static class MemberConfiguration {

        @Bean
        @ConditionalOnBean(HazelcastEngine.class)
        MemberDrain braidMemberDrain(ConfigurableListableBeanFactory beans) {
            return new HazelcastMemberDrain(beans);
        }

        @Bean
        @ConditionalOnBooleanProperty(name = "braid.shutdown.enabled", matchIfMissing = true)
        static HazelcastHookPostProcessor braidHazelcastHookPostProcessor() {
            return new HazelcastHookPostProcessor();
        }
    }
}
