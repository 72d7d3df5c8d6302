package dev.braid.spring;

import dev.braid.FanOut;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/** Lets parameters find their policies, and rejects proxies of a {@link FanOut}, which do not implement it, because the interface is sealed. */
final class FanOutInjectionConfigurer implements BeanFactoryPostProcessor, BeanPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (beans instanceof DefaultListableBeanFactory factory
                && factory.getAutowireCandidateResolver().getClass() == ContextAnnotationAutowireCandidateResolver.class) {
            factory.setAutowireCandidateResolver(new FanOutCandidateResolver());
        }
        for (String name : beans.getBeanNamesForType(FanOut.class, true, false)) {
            if (beans.containsBeanDefinition(name)) { // not for a singleton that was registered as an object
                // Else Spring Boot's proxies extend the class, and fail with "Cannot subclass final class" before this can say why.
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
