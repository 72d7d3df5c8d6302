package dev.braid.spring.transaction;

import java.util.ArrayList;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Adds the {@link CommitGuard} to the application's transaction managers, and the {@link CancellationRollbackRule} to its transaction
 * attribute source. This class is {@link PriorityOrdered} because Spring may create and query these beans while it is still registering the
 * other post-processors.
 */
final class CommitGuardRegistrar implements BeanPostProcessor, PriorityOrdered {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AnnotationTransactionAttributeSource source) {
            source.addDefaultRollbackRule(new CancellationRollbackRule());
        }
        return bean;
    }

    /** Unlike the other callback, this one also sees the products of factory beans. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager && !AopUtils.isAopProxy(manager)) {
            var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            if (!listeners.contains(CommitGuard.FIRST)) {
                listeners.addFirst(CommitGuard.FIRST);
                listeners.addLast(CommitGuard.LAST);
                manager.setTransactionExecutionListeners(listeners);
            }
        }
        return bean;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
