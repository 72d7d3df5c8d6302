package dev.braid.spring.transaction;

import dev.braid.internal.guard.ResourceGuard;
import dev.braid.spring.FanOutCustomizer;
import dev.braid.spring.transaction.DataSourceInterceptor.Feature;
import dev.braid.spring.transaction.ResourcePropagator.SessionFinder;
import java.util.EnumSet;
import java.util.Set;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Cancels the JDBC statements of cancelled tasks, and rolls back interrupted transactions. Also keeps sources and sinks from
 * leaving their caller's transaction, refuses connections to tasks that lost their caller's routing key, and warns when tasks use their
 * caller's Hibernate session or transactional data source.
 */
@AutoConfiguration
@ConditionalOnClass(DataSource.class)
@ImportRuntimeHints(JdbcHints.class)
class BraidTransactionAutoConfiguration {

    private static final String WARNING_BEAN = "braidTransactionWarning";

    @Bean
    static DataSourcePostProcessor braidDataSourcePostProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        if (Binder.get(environment).bind("braid.jdbc.enabled", Boolean.class).orElseGet(() -> true)) {
            features.add(Feature.CANCELLATION);
        }
        if (beans.containsBean(WARNING_BEAN)) {
            features.add(Feature.TRANSACTION_WARNING);
        }
        return new DataSourcePostProcessor(beans, features);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConnectionHolder.class)
    static class GuardConfiguration {

        @Bean
        @Lazy(false) // nothing injects this bean
        static ResourceGuard braidTransactionGuard() {
            return ResourceGuard.install(CallerTransactions::writableSources);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(TransactionSynchronizationManager.class)
    static class RollbackConfiguration {

        @Bean
        static CommitGuardRegistrar braidCommitGuardRegistrar() {
            return new CommitGuardRegistrar();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(TransactionSynchronizationManager.class)
    @ConditionalOnBooleanProperty(name = "braid.transaction-warning", matchIfMissing = true)
    static class WarningConfiguration {

        @Bean(WARNING_BEAN)
        FanOutCustomizer braidTransactionWarning(ObjectProvider<SessionFinder> sessions) {
            SessionFinder finder = sessions.getIfAvailable(() -> (_, _) -> null);
            return (name, policy) -> policy.withPropagator(new ResourcePropagator(name, finder));
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass({EntityManagerHolder.class, SessionFactoryImplementor.class})
        static class SessionConfiguration {

            @Bean
            SessionFinder braidSessionFinder() {
                return new SessionWatcher();
            }
        }
    }
}
