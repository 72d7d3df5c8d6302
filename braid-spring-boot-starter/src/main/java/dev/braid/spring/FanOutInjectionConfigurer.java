package dev.braid.spring;

import dev.braid.FanOut;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/**
 * Installs the {@link FanOutCandidateResolver}, and rejects AOP proxies of a {@link FanOut} because they cannot implement the sealed
 * interface.
 */
final class FanOutInjectionConfigurer implements BeanFactoryPostProcessor, BeanPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (beans instanceof DefaultListableBeanFactory factory
                && factory.getAutowireCandidateResolver().getClass() == ContextAnnotationAutowireCandidateResolver.class) {
            factory.setAutowireCandidateResolver(new FanOutCandidateResolver());
        }
        for (String name : beans.getBeanNamesForType(FanOut.class, true, false)) {
            if (beans.containsBeanDefinition(name)) { // a singleton registered as an instance has no definition
                // Force an interface proxy. Spring Boot's default class proxy would fail with "Cannot subclass final class" before
                // postProcessAfterInitialization could report the real problem.
                beans.getBeanDefinition(name).setAttribute(AutoProxyUtils.EXPOSED_INTERFACES_ATTRIBUTE, FanOut.class);
            }
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (AopUtils.isAopProxy(bean) && FanOut.class.isAssignableFrom(AopUtils.getTargetClass(bean))) {
            throw new IllegalStateException("an aspect applies to the FanOut \"" + beanName + "\", but FanOut is a sealed interface"
                    + " and cannot be proxied; exclude it from the pointcut: && !within(dev.braid..*)");
        }
        return bean;
    }
}
