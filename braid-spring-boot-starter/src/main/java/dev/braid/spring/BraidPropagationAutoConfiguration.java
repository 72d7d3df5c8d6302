package dev.braid.spring;

import dev.braid.Propagator;
import dev.braid.micrometer.ContextSnapshotPropagator;
import dev.braid.micrometer.MicrometerObservations;
import dev.braid.opentelemetry.Tracing;
import dev.braid.slf4j.MdcPropagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.context.request.RequestAttributesThreadLocalAccessor;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Propagates the caller's MDC, trace, locale and request attributes to tasks, along with every thread-local that is registered with
 * Micrometer, such as Spring Security's user.
 */
@AutoConfiguration(after = BraidObservationAutoConfiguration.class)
class BraidPropagationAutoConfiguration {

    @Bean
    FanOutCustomizer braidMdc() {
        return (_, policy) -> policy.withPropagator(new MdcPropagator());
    }

    @Bean
    FanOutCustomizer braidThreadLocals(ObjectProvider<Tracing> tracing, ObjectProvider<MicrometerObservations> observations) {
        boolean traced = tracing.getIfAvailable() != null || observations.getIfAvailable() != null;
        var propagator = new ThreadLocalPropagator(
                SingletonSupplier.of(() -> threadLocals(traced, true)), SingletonSupplier.of(() -> threadLocals(traced, false)));
        return (_, policy) -> policy.withPropagator(propagator);
    }

    /**
     * Propagates the thread-locals that have a Micrometer accessor. The delegates are created on first use, because other beans may still
     * register accessors during startup.
     *
     * @param all the delegate for tasks that finish within the request
     * @param lasting the delegate for tasks that may outlive the request
     */
    private record ThreadLocalPropagator(SingletonSupplier<Propagator> all, SingletonSupplier<Propagator> lasting) implements Propagator {

        @Override
        public Snapshot capture() {
            return all.obtain().capture();
        }

        @Override
        public Snapshot captureDetached() {
            return lasting.obtain().capture();
        }

        @Override
        public String toString() {
            return "thread-locals";
        }
    }

    private static Propagator threadLocals(boolean traced, boolean withRequest) {
        ContextRegistry known = new ContextRegistry();
        ContextRegistry.getInstance().getThreadLocalAccessors().forEach(known::registerThreadLocalAccessor);
        if (traced) {
            // Propagating the caller's observation would make the spans created in a task siblings of the task's span, not its children.
            known.removeThreadLocalAccessor(ObservationThreadLocalAccessor.KEY);
        }
        if (withRequest && ClassUtils.isPresent("org.springframework.web.context.request.RequestAttributesThreadLocalAccessor", null)) {
            // If the application registered Spring's accessor, it would replace the view that RequestPropagator gives tasks.
            known.removeThreadLocalAccessor(RequestAttributesThreadLocalAccessor.KEY);
        }
        return new ContextSnapshotPropagator(ContextSnapshotFactory.builder().contextRegistry(known).clearMissing(true).build());
    }

    /**
     * Keeps tasks in the caller's trace under the OpenTelemetry Java agent, which declares no bean. The conditions do not look for the
     * agent, because AOT processing evaluates them without it. Tracing through {@code GlobalOpenTelemetry} is no alternative: reading it
     * prevents the application from setting it later, and an observer stops executors from reusing threads.
     */
    @Bean
    @ConditionalOnClass(name = "io.opentelemetry.api.trace.Span")
    @ConditionalOnMissingBean({Tracing.class, MicrometerObservations.class})
    FanOutCustomizer braidTraceContext() {
        return (_, policy) -> policy.withPropagator(Tracing.propagator());
    }

    @Bean
    FanOutCustomizer braidLocale() {
        return (_, policy) -> policy.withPropagator(new LocalePropagator());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RequestContextHolder.class)
    static class RequestConfiguration {

        @Bean
        FanOutCustomizer braidRequestAttributes() {
            return (_, policy) -> policy.withPropagator(new RequestPropagator());
        }

        @Bean
        static BeanFactoryPostProcessor braidSharedScopes() {
            return SharedScope::install;
        }
    }

    /**
     * Registers Braid's interceptor first. Interceptors finish in reverse order, so the application's interceptors can still use request
     * beans before Braid destroys them.
     */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    static class CallableConfiguration {

        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        WebMvcConfigurer braidRequestBeanCleanup() {
            return new WebMvcConfigurer() {
                @Override
                public void configureAsyncSupport(AsyncSupportConfigurer support) {
                    support.registerCallableInterceptors(new RequestPropagator());
                }
            };
        }
    }
}
