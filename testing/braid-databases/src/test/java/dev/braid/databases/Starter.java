package dev.braid.databases;

import dev.braid.TaskRunnable;
import javax.sql.DataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

/** Applies the Spring Boot starter's transaction rules to data sources that are not beans, and therefore stay as the test made them. */
final class Starter {

    static final Class<?> CONFIGURATION =
            ClassUtils.resolveClassName("dev.braid.spring.transaction.BraidTransactionAutoConfiguration", null);

    private static final AutowireCapableBeanFactory BEANS = new AnnotationConfigApplicationContext(CONFIGURATION).getBeanFactory();

    static class Transactions {

        /** Runs the block in a new transaction, or under a savepoint if a transaction is already active. */
        @Transactional(propagation = Propagation.NESTED)
        public void run(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }
    }

    private Starter() {}

    static Transactions transactionsOn(DataSource source) {
        var manager = (TransactionManager) BEANS.initializeBean(new JdbcTransactionManager(source), "manager");
        var attributes = (TransactionAttributeSource) BEANS.initializeBean(new AnnotationTransactionAttributeSource(), "attributes");
        var proxy = new ProxyFactory(new Transactions());
        proxy.addAdvice(new TransactionInterceptor(manager, attributes));
        return (Transactions) proxy.getProxy();
    }
}
