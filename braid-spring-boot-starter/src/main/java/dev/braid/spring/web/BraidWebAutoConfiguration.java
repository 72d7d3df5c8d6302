package dev.braid.spring.web;

import dev.braid.spring.internal.ApplicationRuns;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Gives each Spring MVC request a context with a deadline, and sends error responses for cancelled requests. */
@AutoConfiguration(afterName = "dev.braid.spring.shutdown.BraidShutdownAutoConfiguration")
@ConditionalOnBean(ApplicationRuns.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass({DispatcherServlet.class, FilterRegistrationBean.class})
@EnableConfigurationProperties(WebProperties.class)
class BraidWebAutoConfiguration {

    /** Places the filter after the observation filters, but before any filter that may run tasks. */
    private static final int FILTER_ORDER = Ordered.HIGHEST_PRECEDENCE + 10;

    @Bean
    @ConditionalOnBooleanProperty(name = "braid.web.enabled", matchIfMissing = true)
    FilterRegistrationBean<RequestCancellationFilter> braidRequestCancellationFilter(ApplicationRuns runs, WebProperties properties) {
        var filter = new FilterRegistrationBean<>(new RequestCancellationFilter(runs, new RequestDeadlines(properties)));
        filter.setOrder(FILTER_ORDER);
        return filter;
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "braid.web.enabled", matchIfMissing = true)
    WebMvcConfigurer braidAsyncSupport(BeanFactory beans) {
        return new AsyncContextConfigurer(beans);
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "braid.web.errors.enabled", matchIfMissing = true)
    CancellationExceptionResolver braidCancellationExceptionResolver(WebProperties properties) {
        return new CancellationExceptionResolver(properties.errors());
    }
}
