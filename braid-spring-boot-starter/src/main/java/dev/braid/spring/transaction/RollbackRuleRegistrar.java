package dev.braid.spring.transaction;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;

/**
 * Adds the {@link CancellationRollbackRule} to the application's transaction attribute source. Spring Data repositories do not use that
 * source, so they are unaffected. This class is {@link PriorityOrdered} because Spring may create and query the source while it is still
 * registering the other post-processors.
 */
final class RollbackRuleRegistrar implements BeanPostProcessor, PriorityOrdered {

    private final SpringInternals spring = new SpringInternals();

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AnnotationTransactionAttributeSource source) {
            source.addDefaultRollbackRule(new CancellationRollbackRule(spring));
        }
        return bean;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
