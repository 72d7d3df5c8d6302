package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import com.zaxxer.hikari.HikariDataSource;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Code that reads like a loop in a transactional method gets no connection outside that transaction. */
class CallerTransactionsTest {

    private static final FanOut TWO = FanOut.limit(2);
    private static final Pipeline<Integer> IDS = Pipeline.of(1, 2, 3);

    private static AnnotationConfigApplicationContext application;
    private static JdbcTemplate database;
    private static JdbcTemplate audit;
    private static EntityManager entities;
    private static JdbcTransactionManager manager;
    private static TransactionTemplate jdbc;
    private static TransactionTemplate jpa;

    @Entity(name = "Line")
    static class Line {

        @Id
        int id;
    }

    static class Application {

        @Bean
        @Primary
        DataSource orders() {
            return pool("caller-orders");
        }

        @Bean
        DataSource audit() {
            return pool("caller-audit");
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setManagedTypes(PersistenceManagedTypes.of(Line.class.getName()));
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
            return factory;
        }

        private static DataSource pool(String name) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + name);
            return pool;
        }
    }

    @BeforeAll
    static void start() {
        application = new AnnotationConfigApplicationContext(BraidTransactionAutoConfiguration.class, Application.class);
        DataSource orders = application.getBean(DataSource.class);
        EntityManagerFactory factory = application.getBean(EntityManagerFactory.class);
        database = new JdbcTemplate(orders);
        audit = new JdbcTemplate(application.getBean("audit", DataSource.class));
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        manager = new JdbcTransactionManager(orders);
        jdbc = new TransactionTemplate(manager);
        jpa = new TransactionTemplate(new JpaTransactionManager(factory));
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void resetTable() {
        database.execute("delete from line");
    }

    static Stream<Named<TaskRunnable<RuntimeException>>> loops() {
        return Stream.of(
                named("sink", () -> IDS.parallel(TWO, id -> id).forEach(CallerTransactionsTest::store)),
                named("stage", () -> IDS.map(CallerTransactionsTest::store).toList()),
                named("stage before a parallel one", () -> IDS.map(CallerTransactionsTest::store).parallel(TWO, id -> id).toList()),
                named("generator", () -> Pipeline.<Integer>generate(out -> out.emit(store(1))).count()),
                named("group", () -> IDS.groupBy(id -> id, 3, (_, group) -> group.map(CallerTransactionsTest::store)).count()),
                named("stream()", () -> IDS.map(CallerTransactionsTest::store).stream().forEach(_ -> {})),
                named("closing", () -> Pipeline.using(() -> 1, _ -> IDS, CallerTransactionsTest::store).count()),
                named("buffered for the caller", () -> IDS.map(CallerTransactionsTest::store).buffer(1).forEachOnCaller(_ -> {})),
                named("dropFailed", () -> IDS.map(CallerTransactionsTest::store).dropFailed(_ -> {}).count()),
                named("inner pipeline", () -> IDS.flatMap(id -> Pipeline.of(id).map(CallerTransactionsTest::store).buffer(1))
                        .outcomes()
                        .forEachOnCaller(_ -> {})),
                named("caught", () -> IDS.forEach(id -> assertThat(catchThrowable(() -> store(id))).isNotNull())),
                named("shielded", () -> IDS.forEach(id -> Context.shielded().run(() -> store(id)))),
                named("own transaction", () -> IDS.forEach(id -> jpa.executeWithoutResult(_ -> store(id)))),
                named("nested sink", () -> IDS.forEach(id -> Pipeline.of(id).forEach(CallerTransactionsTest::store))),
                named("stream of a form", () -> TWO.forEach(Stream.of(1, 2).map(CallerTransactionsTest::store), _ -> {})),
                named("iterator of outcomes", () -> TWO.outcomes(Stream.of(1).map(CallerTransactionsTest::store).iterator(), id -> id)),
                named("threadPerTask", () -> TWO.threadPerTask().map(Stream.of(1).map(CallerTransactionsTest::store), id -> id)));
    }

    @ParameterizedTest
    @MethodSource("loops")
    void a_connection_is_refused_and_the_call_fails(TaskRunnable<RuntimeException> loop) {
        for (TransactionTemplate transaction : List.of(jdbc, jpa)) {
            assertThatThrownBy(() -> in(transaction, loop))
                    .isInstanceOf(IllegalTransactionStateException.class)
                    .hasMessageContaining("forEachOnCaller");
            assertThat(stored()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("loops")
    void a_read_only_transaction_refuses_nothing(TaskRunnable<RuntimeException> loop) {
        var readOnly = new TransactionTemplate(manager);
        readOnly.setReadOnly(true);

        Throwable thrown = catchThrowable(() -> in(readOnly, loop));

        assertThat(stored()).as("rows after %s", thrown).contains(1);
    }

    static Stream<Named<TaskRunnable<RuntimeException>>> deliberateWrites() {
        return Stream.of(
                named("task", () -> TWO.forEach(Stream.of(1, 2, 3), CallerTransactionsTest::store)),
                named("parallel stage", () -> IDS.parallel(TWO, CallerTransactionsTest::store).count()),
                named("task of a sink", () -> IDS.forEach(id -> TWO.run(() -> store(id)))),
                named("pipeline of a task", () -> TWO.run(() -> IDS.forEach(CallerTransactionsTest::store))),
                named("discard action", () -> IDS.parallel(TWO.closingDiscarded(Integer.class, CallerTransactionsTest::store), id -> id)
                        .drop(3)
                        .count()),
                named("new transaction on the caller", () -> IDS.forEachOnCaller(id -> {
                    var own = new TransactionTemplate(manager);
                    own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
                    own.executeWithoutResult(_ -> store(id));
                })));
    }

    @ParameterizedTest
    @MethodSource("deliberateWrites")
    void tasks_and_the_caller_can_leave_the_transaction_on_purpose(TaskRunnable<RuntimeException> writes) {
        assertThatThrownBy(() -> in(jdbc, () -> {
            writes.run();
            throw new IllegalStateException("payment declined");
        })).hasMessage("payment declined");

        assertThat(stored()).containsExactly(1, 2, 3);
    }

    @Test
    void another_data_source_is_not_refused_even_if_the_caller_has_used_it() {
        in(jdbc, () -> {
            audit.execute("select 1");

            assertThat(IDS.map(id -> audit.queryForList("select " + id, Integer.class).getFirst()).toList()).containsExactly(1, 2, 3);
        });
    }

    @Test
    void a_read_only_transaction_on_another_data_source_does_not_hide_the_writable_one() {
        var reading = new TransactionTemplate(new JdbcTransactionManager(application.getBean("audit", DataSource.class)));
        reading.setReadOnly(true);

        assertThatThrownBy(() -> in(jdbc, () -> in(reading, () -> IDS.forEach(CallerTransactionsTest::store))))
                .isInstanceOf(IllegalTransactionStateException.class);
        assertThat(stored()).isEmpty();
    }

    @Test
    void nothing_is_refused_once_the_transaction_has_committed() {
        in(jpa, () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                Context.runUnchecked(() -> Pipeline.of(1).forEach(CallerTransactionsTest::store));
            }

            @Override
            public void afterCompletion(int status) {
                Context.runUnchecked(() -> Pipeline.of(2).forEach(CallerTransactionsTest::store));
            }
        }));

        assertThat(stored()).containsExactly(1, 2);
    }

    @Test
    void forEachOnCaller_streams_from_and_writes_to_one_session() {
        IntStream.range(0, 200).forEach(CallerTransactionsTest::store);

        in(jpa, () -> Pipeline.fromStream(() -> entities.createQuery("from Line", Line.class).getResultStream())
                .filter(entities::contains)
                .parallel(TWO, line -> line.id + 200)
                .forEachOnCaller(id -> {
                    var copy = new Line();
                    copy.id = id;
                    entities.persist(copy);
                }));

        assertThat(stored()).hasSize(400);
    }

    private static void in(TransactionTemplate transaction, TaskRunnable<RuntimeException> block) {
        transaction.executeWithoutResult(_ -> Context.runUnchecked(block));
    }

    private static int store(int id) {
        database.update("insert into line values (?)", id);
        return id;
    }

    private static List<Integer> stored() {
        return database.query("select id from line order by id", (row, _) -> row.getInt(1));
    }
}
