package dev.braid.spring.transaction;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tests {@link Pipeline#forEachOnCaller} in a Spring transaction, on the starter's cancellable data source. */
class ForEachOnCallerTransactionTest {

    private static final FanOut PATIENT = FanOut.limit(2).withCleanUpTime(ofDays(1)).withGrace(ofDays(1));
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final int STATUS = 100;
    private static final String ENDLESS_QUERY = "select sum(rand()) from system_range(1, 1000000000000000)";

    /** Each method runs a block in a transaction. */
    static class Transactions {

        @Transactional
        public void required(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void requiresNew(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }

        @Transactional(noRollbackFor = Throwable.class)
        public void alwaysCommitting(TaskRunnable<Exception> block) throws Exception {
            block.run();
        }
    }

    @EnableTransactionManagement
    static class Application {

        @Bean
        JdbcTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }
    }

    /** Where the transactional method is called. */
    enum Caller {
        THREAD, TASK;

        /** Runs the block, and checks that it leaves neither an interrupt nor a connection on its thread. */
        void run(TaskRunnable<Exception> block) throws Exception {
            if (this == TASK) {
                PATIENT.run(() -> THREAD.run(block));
                return;
            }
            try {
                block.run();
            } finally {
                assertThat(Thread.interrupted()).as("interrupt status").isFalse();
                assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
            }
        }
    }

    /** The sink, and the plain loop that it must agree with. */
    enum Loop {
        PLAIN, SEQUENTIAL_PIPELINE, PARALLEL_PIPELINE;

        void forEach(TaskConsumer<Integer, Exception> consumer) throws Exception {
            switch (this) {
                case PLAIN -> {
                    for (int id : IDS) {
                        consumer.accept(id);
                    }
                }
                case SEQUENTIAL_PIPELINE -> Pipeline.from(IDS).under(PATIENT).forEachOnCaller(consumer);
                case PARALLEL_PIPELINE -> ids().forEachOnCaller(consumer);
            }
        }
    }

    private static AnnotationConfigApplicationContext application;
    private static Transactions transactions;
    private static JdbcTemplate database;

    private final CancellableContext request = Context.current().withCancel();

    @BeforeAll
    static void start() {
        application = new AnnotationConfigApplicationContext(
                DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class, Application.class, Transactions.class);
        transactions = application.getBean(Transactions.class);
        database = new JdbcTemplate(application.getBean(DataSource.class));
        database.execute("create table item (id int primary key)");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void resetTable() {
        database.execute("delete from item");
    }

    @AfterEach
    void checkThatAllConnectionsWereReturned() {
        assertThat(application.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections()).isZero();
    }

    // Success and failure

    @ParameterizedTest
    @EnumSource
    void the_writes_become_visible_when_the_caller_commits(Caller caller) throws Exception {
        caller.run(() -> transactions.required(() -> {
            ids().forEachOnCaller(this::store);
            transactions.requiresNew(() -> assertThat(stored()).isEmpty());
        }));

        assertThat(stored()).isEqualTo(IDS);
    }

    @ParameterizedTest
    @EnumSource
    void a_failure_of_the_consumer_rolls_back_its_earlier_writes(Caller caller) {
        assertThatThrownBy(() -> caller.run(() -> transactions.required(() -> ids().forEachOnCaller(id -> store(id % 2)))))
                .isInstanceOf(DuplicateKeyException.class);

        assertThat(stored()).isEmpty();
    }

    @Test
    void a_checked_exception_of_the_consumer_is_wrapped_and_therefore_rolls_back() {
        assertThatThrownBy(() -> transactions.required(() -> ids().forEachOnCaller(storingThen(() -> {
            throw new IOException("disk on fire");
        })))).isInstanceOf(FanOutException.class).hasCauseInstanceOf(IOException.class);

        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_failure_of_an_upstream_stage_rolls_back(Caller caller) {
        var failure = new IllegalStateException("disk on fire");
        var written = new CountDownLatch(1);
        Pipeline<Integer> failing = Pipeline.from(IDS).under(PATIENT).parallel(PATIENT, id -> {
            if (id == 3) {
                written.await();
                throw failure;
            }
            return id;
        });

        assertThatThrownBy(() -> caller.run(() -> transactions.required(
                () -> failing.forEachOnCaller(storingThen(written::countDown))))).isSameAs(failure);

        assertThat(stored()).isEmpty();
    }

    // The pipeline's deadline

    @ParameterizedTest
    @EnumSource
    void the_deadline_rolls_back_without_a_rollback_rule(Caller caller) {
        assertThatThrownBy(() -> VirtualTime.run(() -> caller.run(() -> transactions.required(
                () -> idsWithTimeout().forEachOnCaller(storingThen(this::awaitInterrupt))))))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_caller_that_catches_the_deadline_can_continue_and_commit(Caller caller) throws Exception {
        VirtualTime.run(() -> caller.run(() -> transactions.required(() -> {
            assertThatThrownBy(() -> idsWithTimeout().forEachOnCaller(storingThen(this::awaitAndRestoreInterrupt)))
                    .isInstanceOf(DeadlineExceededException.class);
            store(STATUS);
        })));

        assertThat(stored()).containsExactly(1, 2, STATUS);
    }

    @ParameterizedTest
    @EnumSource
    void a_caller_that_catches_the_deadline_can_commit_even_after_a_write_was_rejected(Caller caller) throws Exception {
        TaskConsumer<Integer, Exception> write = storingThen(() -> {
            awaitAndRestoreInterrupt();
            store(STATUS);
        });

        VirtualTime.run(() -> caller.run(() -> transactions.required(
                () -> assertThatThrownBy(() -> idsWithTimeout().forEachOnCaller(write)).isInstanceOf(DeadlineExceededException.class))));

        assertThat(stored()).containsExactly(1, 2);
    }

    @ParameterizedTest
    @EnumSource
    void with_a_transaction_per_element_the_deadline_rolls_back_only_the_current_one(Caller caller) {
        TaskConsumer<Integer, Exception> write = storingThen(this::awaitInterrupt);

        assertThatThrownBy(() -> VirtualTime.run(() -> caller.run(
                () -> idsWithTimeout().forEachOnCaller(id -> transactions.required(() -> write.accept(id))))))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(stored()).containsExactly(1);
    }

    // Compared with a plain loop

    @ParameterizedTest
    @EnumSource
    void a_transactional_method_joins_the_transaction_unless_it_requires_a_new_one(Loop loop) {
        assertThatThrownBy(() -> transactions.required(() -> {
            loop.forEach(id -> {
                transactions.required(() -> store(id));
                transactions.requiresNew(() -> store(-id));
            });
            throw new IllegalStateException("disk on fire");
        })).hasMessage("disk on fire");

        assertThat(stored()).containsExactly(-3, -2, -1);
    }

    @ParameterizedTest
    @EnumSource
    void a_caller_that_catches_a_failure_can_continue_and_commit(Loop loop) throws Exception {
        Caller.TASK.run(() -> transactions.required(() -> {
            assertThatThrownBy(() -> loop.forEach(id -> store(id % 2))).isInstanceOf(DuplicateKeyException.class);
            store(STATUS);
        }));

        assertThat(stored()).containsExactly(0, 1, STATUS);
    }

    @ParameterizedTest
    @EnumSource
    void an_external_interrupt_rolls_back_a_pipeline_but_not_a_plain_loop(Loop loop) {
        TaskRunnable<Exception> interrupted = () -> loop.forEach(storingThen(() -> {
            Thread.currentThread().interrupt();
            awaitInterrupt();
        }));

        assertThatThrownBy(() -> Caller.THREAD.run(() -> transactions.required(interrupted))).isInstanceOf(InterruptedException.class);

        assertThat(stored()).isEqualTo(loop == Loop.PLAIN ? List.of(1, 2) : List.of());
    }

    @ParameterizedTest
    @EnumSource
    void an_interrupt_that_the_consumer_has_made_unchecked_rolls_back(Loop loop) {
        assertThatThrownBy(() -> transactions.required(() -> loop.forEach(storingThen(() -> {
            Thread.currentThread().interrupt();
            Context.runUnchecked(this::awaitInterrupt);
        })))).isInstanceOf(CancelledException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void inside_runUnchecked_an_external_interrupt_rolls_back_without_a_rollback_rule(Loop loop) {
        assertThatThrownBy(() -> transactions.required(() -> Context.runUnchecked(() -> loop.forEach(storingThen(() -> {
            Thread.currentThread().interrupt();
            awaitInterrupt();
        }))))).isInstanceOf(CancelledException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void cancelling_the_calling_task_rolls_back_without_a_rollback_rule(Loop loop) {
        runCancelled(() -> transactions.required(() -> loop.forEach(storingThen(() -> {
            request.cancel();
            awaitInterrupt();
        }))));

        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_cancelled_task_cannot_commit_after_a_write_was_rejected(Loop loop) {
        runCancelled(() -> transactions.alwaysCommitting(() -> loop.forEach(storingThen(() -> {
            request.cancel();
            awaitAndRestoreInterrupt();
            store(STATUS);
        }))));

        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void cancelling_the_calling_task_stops_a_running_statement_and_rolls_back(Loop loop) {
        runCancelled(() -> transactions.required(() -> loop.forEach(storingThen(this::cancelDuringQuery))));

        assertThat(stored()).isEmpty();
    }

    @Test
    void cancellation_stops_a_running_statement_even_outside_a_task() {
        assertThatThrownBy(() -> Caller.THREAD.run(() -> request.run(() -> transactions.required(
                () -> ids().forEachOnCaller(storingThen(this::cancelDuringQuery))))))
                .isInstanceOf(CancelledException.class);

        assertThat(stored()).isEmpty();
    }

    private static Pipeline<Integer> ids() {
        return Pipeline.from(IDS).under(PATIENT).parallel(PATIENT, id -> id);
    }

    private static Pipeline<Integer> idsWithTimeout() {
        return ids().under(policy -> policy.withTimeout(ofSeconds(30)));
    }

    /** Returns a consumer that stores each element, and runs {@code action} after it has stored the second. */
    private TaskConsumer<Integer, Exception> storingThen(TaskRunnable<Exception> action) {
        return id -> {
            store(id);
            if (id == 2) {
                action.run();
            }
        };
    }

    private void runCancelled(TaskRunnable<Exception> task) {
        assertThatThrownBy(() -> request.run(() -> PATIENT.run(task))).isInstanceOf(CancelledException.class);
    }

    private void cancelDuringQuery() {
        Thread.ofPlatform().start(() -> {
            while (database.queryForList("select 1 from information_schema.sessions where executing_statement = ?", ENDLESS_QUERY)
                    .isEmpty()) {
                LockSupport.parkNanos(1_000_000);
            }
            request.cancel();
        });
        database.execute(ENDLESS_QUERY);
    }

    private void awaitInterrupt() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    private void awaitAndRestoreInterrupt() {
        try {
            awaitInterrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void store(int id) {
        database.update("insert into item values (?)", id);
    }

    private List<Integer> stored() {
        return database.query("select id from item order by id", (row, _) -> row.getInt(1));
    }
}
