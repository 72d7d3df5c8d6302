package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.spring.FanOutCustomizer;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionStatus;

/** Tests a persistence unit that is built on a bootstrap executor, as in the deferred, lazy and asynchronous JPA bootstrap modes. */
@ExtendWith(OutputCaptureExtension.class)
class BackgroundBootstrapTest {

    @Entity(name = "Pet")
    static class Pet {

        @Id
        int id;
    }

    /** Postpones the bootstrap until a thread waits for it. */
    static final class OnDemandExecutor implements AsyncTaskExecutor {

        private boolean awaited;

        @Override
        public void execute(Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T extends @Nullable Object> Future<T> submit(Callable<T> task) {
            return new FutureTask<T>(task) {
                @Override
                public T get() throws InterruptedException, ExecutionException {
                    awaited = true;
                    run();
                    return super.get();
                }
            };
        }
    }

    static class Application {

        private final OnDemandExecutor bootstrap = new OnDemandExecutor();
        private boolean injectedWithoutWaiting;

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setManagedTypes(PersistenceManagedTypes.of(Pet.class.getName()));
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
            factory.setBootstrapExecutor(bootstrap);
            return factory;
        }

        @Bean
        JpaTransactionManager transactions(EntityManagerFactory factory) {
            injectedWithoutWaiting = !bootstrap.awaited;
            return new JpaTransactionManager(factory);
        }
    }

    @Test
    void session_sharing_is_detected_without_making_startup_wait_for_the_jpa_bootstrap(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class))
                .withUserConfiguration(Application.class)
                .run(context -> {
                    assertThat(context.getBean(Application.class).injectedWithoutWaiting).isTrue();

                    FanOut policy = context.getBean(FanOutCustomizer.class).customize("pets", FanOut.limit(1));
                    JpaTransactionManager transactions = context.getBean(JpaTransactionManager.class);
                    TransactionStatus transaction = transactions.getTransaction(null);
                    try {
                        EntityManager session = Objects.requireNonNull(
                                EntityManagerFactoryUtils.getTransactionalEntityManager(context.getBean(EntityManagerFactory.class)));
                        policy.call(() -> session.find(Pet.class, 1));
                    } finally {
                        transactions.rollback(transaction);
                    }

                    assertThat(output).contains("pets: a task loads " + Pet.class.getName());
                });
    }
}
