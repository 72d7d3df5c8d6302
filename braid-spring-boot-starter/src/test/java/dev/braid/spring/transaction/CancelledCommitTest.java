package dev.braid.spring.transaction;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.support.ManualHost;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the time that a cancelled task gets for after-commit callbacks and for cleanup transactions, and when it is retried. */
class CancelledCommitTest {

    private static final int ORDER = 1;
    private static final int EVENT = 2;

    /** The default cleanup times, without the report of a stuck task. */
    private static final FanOut POLICY = FanOut.unlimited().withGrace(ofDays(1));

    private static final FanOut RETRYING = POLICY.withTaskTimeout(ofSeconds(1)).withRetry(Retry.times(1).onTimeout().backoff(ofMillis(0)));

    @Entity(name = "Receipt")
    static class Receipt {

        @Id
        int id;

        @Transient
        Runnable onInserted = () -> {};

        @PostPersist
        void inserted() {
            onInserted.run();
        }
    }

    static class Transactions {

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void run(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW, readOnly = true)
        public void read(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }

        @TransactionalEventListener
        public void onCommitted(TaskRunnable<Exception> event) throws Exception {
            event.run();
        }
    }

    @EnableTransactionManagement
    static class Application {

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setManagedTypes(PersistenceManagedTypes.of(Receipt.class.getName()));
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
            return factory;
        }
    }

    /** The ways to run code after a commit. */
    enum Callback {
        SYNCHRONIZATION, EVENT_LISTENER, EVENT_OF_A_SYNCHRONIZATION, SYNCHRONIZATION_OF_AN_ENTITY_LISTENER;

        void register(TaskRunnable<Exception> code) {
            switch (this) {
                case SYNCHRONIZATION -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        try {
                            code.run();
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                    }
                });
                case EVENT_LISTENER -> application.publishEvent(code);
                case EVENT_OF_A_SYNCHRONIZATION -> SYNCHRONIZATION.register(() -> EVENT_LISTENER.register(code));
                case SYNCHRONIZATION_OF_AN_ENTITY_LISTENER -> {
                    var receipt = new Receipt();
                    receipt.onInserted = () -> SYNCHRONIZATION.register(code);
                    entities.persist(receipt); // inserted by the commit's flush
                }
            }
        }
    }

    private static AnnotationConfigApplicationContext application;
    private static Transactions transactions;
    private static JdbcTemplate database;
    private static EntityManager entities;

    private final ManualHost clock = new ManualHost();
    private CancellableContext request;

    @BeforeAll
    static void start() {
        application = new AnnotationConfigApplicationContext(
                DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class, Application.class, Transactions.class);
        transactions = application.getBean(Transactions.class);
        entities = SharedEntityManagerCreator.createSharedEntityManager(application.getBean(EntityManagerFactory.class));
        database = new JdbcTemplate(application.getBean(DataSource.class));
        database.execute("create table entry (id int)");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void reset() throws InterruptedException {
        database.execute("delete from entry; delete from Receipt");
        request = clock.call(() -> Context.current().withCancel());
    }

    // After-commit callbacks

    static Stream<Arguments> runnersAndCallbacks() {
        return Stream.of(Runner.values()).flatMap(runner -> Stream.of(Callback.values()).map(callback -> Arguments.of(runner, callback)));
    }

    @ParameterizedTest
    @MethodSource("runnersAndCallbacks")
    void a_callback_finishes_its_blocking_and_nested_calls_before_the_interrupt_arrives(Runner runner, Callback callback) {
        Throwable thrown = runner.outcomeOf(request, POLICY, () -> {
            place(callback, () -> {
                request.cancel();
                clock.advance(ofMillis(4_990));
                Thread.sleep(1); // simulates a blocking call
                Context.shielded().run(() -> {});
                POLICY.run(() -> transactions.run(() -> store(EVENT)));
                transactions.run(() -> store(EVENT));
            });
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        });

        assertThat(thrown).isNull();
        assertThat(entries()).containsExactly(ORDER, EVENT, EVENT);
    }

    @ParameterizedTest
    @EnumSource
    void a_callback_that_outlasts_the_cleanup_time_is_cancelled_and_interrupted_repeatedly(Runner runner) {
        List<Boolean> interrupts = new ArrayList<>();

        Throwable thrown = runner.outcomeOf(request, POLICY, () -> place(Callback.SYNCHRONIZATION, () -> {
            clock.advance(ofSeconds(60));
            request.cancel();
            for (int second = 1; second <= 7; second++) {
                clock.advance(ofSeconds(1));
                interrupts.add(Thread.interrupted());
            }
            Context.current().throwIfCancelled();
        }));

        assertThat(interrupts).containsExactly(false, false, false, false, true, true, true);
        assertThat(thrown).hasCauseInstanceOf(CancelledException.class);
        assertThat(clock.pendingTimers()).isZero();
    }

    @Test
    void all_callbacks_of_a_transaction_share_the_cleanup_time_of_the_policy() {
        List<Boolean> interrupts = new ArrayList<>();
        TaskRunnable<Exception> slow = () -> {
            request.cancel();
            clock.advance(ofSeconds(20));
            interrupts.add(Thread.interrupted());
        };

        Throwable thrown = Runner.TASK.outcomeOf(request, POLICY.withCleanUpTime(ofSeconds(30)), () -> transactions.run(() -> {
            Callback.SYNCHRONIZATION.register(slow);
            Callback.EVENT_LISTENER.register(slow);
        }));

        assertThat(thrown).isNull();
        assertThat(interrupts).containsExactly(false, true);
    }

    @Test
    void a_callback_is_never_interrupted_if_its_task_would_not_be() {
        TaskRunnable<Exception> order = () -> place(Callback.SYNCHRONIZATION, () -> {
            request.cancel();
            clock.advance(ofSeconds(60));
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
        });

        assertThat(Runner.TASK.outcomeOf(request, POLICY.withoutInterrupts(), order)).isNull();
    }

    @Test
    void a_callback_in_a_shield_has_no_time_limit() {
        Throwable thrown = Runner.BLOCK_IN_A_TASK.outcomeOf(request, POLICY, () -> Context.shielded().run(
                () -> place(Callback.SYNCHRONIZATION, () -> {
                    request.cancel();
                    clock.advance(ofSeconds(60));
                    assertThat(Thread.currentThread().isInterrupted() || Context.current().isCancelled()).isFalse();
                })));

        assertThat(thrown).isNull();
    }

    @Test
    void callbacks_keep_their_order() throws Exception {
        List<Integer> calls = new ArrayList<>();

        POLICY.run(() -> transactions.run(() -> {
            for (int order : List.of(2, 1, 3)) {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public int getOrder() {
                        return order;
                    }

                    @Override
                    public void afterCommit() {
                        calls.add(order);
                    }

                    @Override
                    public void afterCompletion(int status) {
                        calls.add(-order);
                    }
                });
            }
        }));

        assertThat(calls).containsExactly(1, 2, 3, -1, -2, -3);
    }

    @Test
    void a_listener_that_uses_a_transaction_with_callbacks_of_its_own_runs_once() throws Exception {
        var calls = new AtomicInteger();

        POLICY.run(() -> place(Callback.EVENT_LISTENER, () -> {
            if (calls.incrementAndGet() == 1) {
                transactions.read(() -> {
                    Callback.SYNCHRONIZATION.register(() -> {});
                    Callback.EVENT_LISTENER.register(() -> {});
                });
            }
        }));

        assertThat(calls).hasValue(1);
    }

    @Test
    void an_interrupt_from_another_source_still_aborts_the_calls_of_a_callback() {
        Throwable thrown = Runner.BLOCK.outcomeOf(request, POLICY, () -> place(Callback.SYNCHRONIZATION, () -> {
            Thread.currentThread().interrupt();
            Context.sleep(ofDays(1));
        }));

        assertThat(thrown).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void a_deadline_outside_tasks_reaches_a_callback_only_after_the_cleanup_time() throws Exception {
        List<Boolean> cancelled = new ArrayList<>();

        request.withTimeout(ofSeconds(1)).run(() -> place(Callback.SYNCHRONIZATION, () -> {
            for (int step = 0; step < 2; step++) {
                clock.advance(ofSeconds(4));
                cancelled.add(Context.current().isCancelled() && !Thread.currentThread().isInterrupted());
            }
        }));

        assertThat(cancelled).containsExactly(false, true);
    }

    @ParameterizedTest
    @EnumSource
    void a_commit_that_a_shield_has_saved_is_interrupted_after_the_cleanup_time(Runner runner) {
        Throwable thrown = runner.outcomeOf(request, POLICY, () -> transactions.run(() -> {
            store(ORDER);
            Context.shielded().run(request::cancel);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    clock.advance(ofMillis(4_990));
                    assertThat(Thread.currentThread().isInterrupted()).isFalse();
                    clock.advance(ofMillis(10));
                    assertThat(Thread.currentThread().isInterrupted()).isTrue();
                }
            });
        }));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(entries()).isEmpty();
    }

    // Retries

    @Test
    void an_attempt_that_returns_late_after_a_commit_is_not_retried_even_without_the_jdbc_wrapper() {
        var unwrapped = new DriverManagerDataSource("jdbc:h2:mem:");
        var manager = new JdbcTransactionManager(unwrapped);
        application.getAutowireCapableBeanFactory().initializeBean(manager, "unwrapped");
        var commits = new AtomicInteger();

        assertThatThrownBy(() -> request.run(() -> RETRYING.run(() -> {
            new TransactionTemplate(manager).executeWithoutResult(_ -> commits.incrementAndGet());
            clock.advance(ofSeconds(2));
        }))).isInstanceOf(TaskTimeoutException.class);

        assertThat(commits).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource
    void an_attempt_that_times_out_in_a_callback_keeps_its_result(Callback callback) throws Exception {
        String result = request.call(() -> RETRYING.call(() -> {
            place(callback, () -> clock.advance(ofSeconds(2)));
            return "placed";
        }));

        assertThat(result).isEqualTo("placed");
        assertThat(entries()).containsExactly(ORDER);
    }

    @Test
    void an_attempt_that_times_out_in_a_callback_is_not_retried_even_if_it_then_throws() {
        assertThatThrownBy(() -> request.run(() -> RETRYING.run(() -> {
            place(Callback.SYNCHRONIZATION, () -> clock.advance(ofSeconds(2)));
            new CountDownLatch(1).await();
        }))).isInstanceOf(TaskTimeoutException.class);

        assertThat(entries()).containsExactly(ORDER);
    }

    @Test
    void an_attempt_whose_transaction_was_rolled_back_is_retried() throws Exception {
        var attempts = new AtomicInteger();

        request.run(() -> RETRYING.run(() -> transactions.run(() -> {
            store(ORDER);
            clock.advance(ofSeconds(attempts.incrementAndGet() == 1 ? 2 : 0));
        })));

        assertThat(attempts).hasValue(2);
        assertThat(entries()).containsExactly(ORDER);
    }

    @Test
    void a_rollback_does_not_make_a_retry_repeat_a_shielded_payment() {
        var payments = new AtomicInteger();

        assertThatThrownBy(() -> request.run(() -> RETRYING.run(() -> transactions.run(() -> {
            Context.shielded().run(payments::incrementAndGet);
            clock.advance(ofSeconds(2));
        })))).isInstanceOf(TaskTimeoutException.class);

        assertThat(payments).hasValue(1);
    }

    // Transactions that begin after the interrupt

    @Test
    void a_repeated_interrupt_rolls_back_the_transaction_of_a_task_that_swallowed_the_first() {
        Throwable thrown = Runner.TASK.outcomeOf(request, POLICY, () -> {
            request.cancel();
            Thread.interrupted();
            transactions.run(() -> {
                store(ORDER);
                while (!Thread.interrupted()) {
                    clock.advance(ofSeconds(1));
                }
            });
        });

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(entries()).isEmpty();
    }

    @ParameterizedTest(name = "the interrupt is swallowed: {0}")
    @ValueSource(booleans = {false, true})
    void a_loop_that_ignores_its_cancellation_is_stopped_and_stores_an_event_for_each_order(boolean swallows) {
        Throwable thrown = Runner.TASK.outcomeOf(request, POLICY, () -> {
            request.cancel();
            for (int order = 0; order < 100; order++) {
                if (swallows) {
                    Thread.interrupted();
                }
                place(Callback.EVENT_LISTENER, () -> {
                    clock.advance(ofMillis(500));
                    transactions.run(() -> store(EVENT));
                });
            }
        });

        assertThat(thrown).isInstanceOf(CancelledException.class).hasMessageContaining("cleanup time");
        assertThat(entries()).filteredOn(entry -> entry == ORDER).hasSize(swallows ? 10 : 2);
        assertThat(entries()).filteredOn(entry -> entry == EVENT).hasSize(swallows ? 10 : 2);
    }

    @Test
    void a_loop_that_was_stopped_can_still_store_an_audit_record() {
        Throwable thrown = Runner.TASK.outcomeOf(request, POLICY, () -> {
            request.cancel();
            while (catchThrowable(() -> transactions.run(() -> {})) == null) {
                clock.advance(ofMillis(500));
            }
            transactions.run(() -> store(EVENT));
        });

        assertThat(thrown).isNull();
        assertThat(entries()).containsExactly(EVENT);
    }

    private static void place(Callback callback, TaskRunnable<Exception> afterCommit) throws Exception {
        transactions.run(() -> {
            store(ORDER);
            callback.register(afterCommit);
        });
    }

    private static void store(int id) {
        database.update("insert into entry values (?)", id);
    }

    private static List<Integer> entries() {
        return database.query("select id from entry order by id", (row, _) -> row.getInt(1));
    }
}
