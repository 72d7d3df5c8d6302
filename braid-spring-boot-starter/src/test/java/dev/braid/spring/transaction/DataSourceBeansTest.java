package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import com.zaxxer.hikari.HikariDataSource;
import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.spring.FanOutCustomizer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.DelegatingConnection;
import org.h2.api.ErrorCode;
import org.h2.jdbc.JdbcConnection;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests that every kind of data source bean supports statement cancellation, and otherwise behaves as it does without the starter. */
@ExtendWith(OutputCaptureExtension.class)
class DataSourceBeansTest {

    private static final String URL = "jdbc:h2:mem:";
    private static final String UNPROTECTED = "Cannot wrap the data source";
    private static final String SECOND_CONNECTION = "took another connection";
    private static final FanOut TASKS = FanOut.limit(1).withCleanUpTime(Duration.ofHours(1));

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class));

    @ParameterizedTest
    @ValueSource(classes = {HikariDataSource.class, BasicDataSource.class, org.apache.tomcat.jdbc.pool.DataSource.class})
    void a_wrapped_pool_cancels_statements_and_keeps_its_type_and_metrics(Class<? extends DataSource> type) {
        application.withPropertyValues("spring.datasource.type=" + type.getName()).run(context -> {
            DataSource pool = context.getBean(type);
            var providers = context.getBeansOfType(DataSourcePoolMetadataProvider.class).values();
            var metadata = new CompositeDataSourcePoolMetadataProvider(providers);

            assertCancels(pool);
            try (var _ = pool.getConnection()) {
                assertThat(metadata.getDataSourcePoolMetadata(pool)).extracting(DataSourcePoolMetadata::getActive).isEqualTo(1);
            }
        });
    }

    static Stream<Named<UnaryOperator<DataSource>>> decorators() {
        return Stream.of(
                named("alias", target -> target),
                named("delegating", DelegatingDataSource::new),
                named("lazy", LazyConnectionDataSourceProxy::new),
                named("transaction-aware", TransactionAwareDataSourceProxy::new),
                named("wrapped by hand", CancellableJdbc::wrap),
                named("JDK proxy", target -> (DataSource) new ProxyFactory(target).getProxy()),
                named("class proxy", target -> {
                    var factory = new ProxyFactory(target);
                    factory.setProxyTargetClass(true);
                    return (DataSource) factory.getProxy();
                }),
                named("routing", target -> {
                    var router = new IsolationLevelDataSourceRouter();
                    router.setTargetDataSources(Map.of());
                    router.setDefaultTargetDataSource(target);
                    return router;
                }));
    }

    @ParameterizedTest
    @MethodSource("decorators")
    void a_decorator_cancels_statements_whether_or_not_its_target_is_a_bean(UnaryOperator<DataSource> decorator, CapturedOutput output) {
        with(() -> decorator.apply(unpooled())).run(context -> assertCancels(context.getBean(DataSource.class)));
        with(DataSourceBeansTest::unpooled).run(inner -> with(() -> decorator.apply(inner.getBean(DataSource.class)))
                .run(context -> assertCancels(context.getBean(DataSource.class))));

        assertThat(output).doesNotContain(UNPROTECTED);
    }

    @ParameterizedTest
    @MethodSource("decorators")
    void a_decorator_keeps_one_connection_per_transaction(UnaryOperator<DataSource> decorator, CapturedOutput output) {
        with(DataSourceBeansTest::unpooled).run(inner -> with(() -> decorator.apply(inner.getBean(DataSource.class))).run(context -> {
            DataSource source = context.getBean(DataSource.class);
            var database = new JdbcTemplate(source);

            Object values = TASKS.call(() -> new TransactionTemplate(new JdbcTransactionManager(source)).execute(_ -> {
                database.execute("set @session_variable = 7");
                return database.queryForList("select @session_variable", Integer.class);
            }));
            queryInTaskDuringTransaction(context);

            assertThat(values).isEqualTo(List.of(7));
            assertThat(output).contains(SECOND_CONNECTION);
        }));
    }

    @ParameterizedTest
    @MethodSource("decorators")
    void a_transaction_manager_cannot_commit_after_a_statement_on_a_decorator_was_rejected(UnaryOperator<DataSource> decorator) {
        application.run(inner -> with(() -> decorator.apply(inner.getBean(DataSource.class))).run(context -> {
            DataSource source = context.getBean(DataSource.class);
            var database = new JdbcTemplate(source);
            var transactions = new TransactionTemplate(new JdbcTransactionManager(source));
            CancellableContext request = Context.current().withCancel();
            database.execute("create table note (id int)");

            assertThatThrownBy(() -> request.run(() -> TASKS.run(() -> transactions.executeWithoutResult(_ -> {
                database.execute((Statement statement) -> {
                    statement.execute("insert into note values (1)");
                    request.cancel();
                    return catchThrowable(() -> statement.execute("insert into note values (2)"));
                });
            })))).isInstanceOf(CancelledException.class);

            assertThat(database.queryForList("select id from note")).isEmpty();
        }));
    }

    @Test
    void an_embedded_database_cancels_statements() {
        with(() -> new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build())
                .run(context -> assertCancels(context.getBean(DataSource.class)));
    }

    @Test
    void cancellation_needs_neither_spring_jdbc_nor_spring_tx() {
        with(DataSourceBeansTest::unpooled)
                .withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.transaction"))
                .run(context -> assertCancels(context.getBean(DataSource.class)));
    }

    @EnableConfigurationProperties
    static class RefreshablePool {

        @Bean
        @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
        @ConfigurationProperties("pool")
        HikariDataSource pool() {
            return new HikariDataSource();
        }
    }

    @Test
    void a_refresh_closes_the_old_pool_and_wraps_the_new_pool(CapturedOutput output) {
        application.withBean(RefreshScope.class)
                .withUserConfiguration(RefreshablePool.class)
                .withPropertyValues("pool.jdbc-url=" + URL)
                .run(context -> {
                    HikariDataSource first = context.getBean("scopedTarget.pool", HikariDataSource.class);

                    context.getBean(RefreshScope.class).refreshAll();

                    assertThat(first.isClosed()).isTrue();
                    assertCancels(context.getBean(DataSource.class));
                    queryInTaskDuringTransaction(context);
                    assertThat(output).contains(SECOND_CONNECTION).doesNotContain(UNPROTECTED);
                });
    }

    @Test
    void a_pool_is_bound_to_its_properties_and_closed_at_shutdown() {
        application.withPropertyValues("spring.datasource.hikari.maximum-pool-size=3").run(context -> {
            HikariDataSource pool = context.getBean(HikariDataSource.class);
            assertThat(pool.getMaximumPoolSize()).isEqualTo(3);

            context.close();

            assertThat(pool.isClosed()).isTrue();
        });
    }

    @Test
    void DataSourceBuilder_derives_a_pool_of_the_original_class_from_a_proxied_bean() {
        application.run(context -> assertThat(DataSourceBuilder.derivedFrom(context.getBean(DataSource.class)).build().getClass())
                .isEqualTo(HikariDataSource.class));
    }

    @Test
    void a_pooled_connection_passed_to_a_task_supports_statement_cancellation() {
        application.run(context -> assertCancels(new SingleConnectionDataSource(context.getBean(DataSource.class).getConnection(), false)));
    }

    @Test
    void outside_tasks_a_connection_can_be_cast_to_the_class_of_its_driver_or_pool() {
        Map.of(DriverManagerDataSource.class, JdbcConnection.class, BasicDataSource.class, DelegatingConnection.class)
                .forEach((type, expected) -> with(() -> DataSourceBuilder.create().type(type).url(URL).build()).run(context -> {
                    Context request = Context.current().withCancel();
                    try (Connection connection = request.call(() -> context.getBean(DataSource.class).getConnection())) {
                        assertThat(connection).isInstanceOf(expected);
                    }
                }));
    }

    @Test
    void a_SingleConnectionDataSource_keeps_its_connection_open_after_release() {
        with(() -> new SingleConnectionDataSource(URL, false)).run(context -> {
            DataSource source = context.getBean(DataSource.class);
            Connection connection = TASKS.call(() -> source.getConnection());

            DataSourceUtils.releaseConnection(connection, source);

            assertThat(connection.isClosed()).isFalse();
        });
    }

    static class Circular extends DriverManagerDataSource {

        @Autowired
        void connectTo(DataSource self) {
            setUrl(URL);
        }
    }

    @Test
    void a_data_source_in_a_circular_reference_cancels_statements() {
        application.withAllowCircularReferences(true)
                .withBean(Circular.class)
                .run(context -> assertCancels(context.getBean(Circular.class)));
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void cancellation_and_the_transaction_warning_can_be_disabled_independently(boolean cancels, boolean warns, CapturedOutput output) {
        application.withPropertyValues("braid.jdbc.enabled=" + cancels, "braid.transaction-warning=" + warns).run(context -> {
            DataSource source = context.getBean(DataSource.class);
            queryInTaskDuringTransaction(context);

            try (Connection connection = TASKS.call(() -> source.getConnection())) {
                assertThat(isCancellable(connection)).isEqualTo(cancels);
            }
            assertThat(output.getAll().contains(SECOND_CONNECTION)).isEqualTo(warns);
            assertThat(AopUtils.isAopProxy(source)).isEqualTo(cancels || warns);
        });
    }

    @Test
    void a_misspelled_boolean_property_fails_startup() {
        application.withPropertyValues("braid.jdbc.enabled=ture")
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll("braid.jdbc.enabled", "Boolean"));
    }

    static class FinalMethod extends DriverManagerDataSource {

        @Override
        public final Connection getConnection() throws SQLException {
            return super.getConnection();
        }
    }

    static class ConcreteConnection extends DriverManagerDataSource {

        @Override
        public JdbcConnection getConnection() throws SQLException {
            return (JdbcConnection) super.getConnection();
        }
    }

    static class PublicField extends DriverManagerDataSource {

        public String tenant = "first";
    }

    static class PrivateConstructor extends DriverManagerDataSource {

        private PrivateConstructor() {}
    }

    static Stream<DataSource> unwrappable() {
        return Stream.of(new JdbcDataSource(), new FinalMethod() {}, new ConcreteConnection(), new PublicField(), new PrivateConstructor());
    }

    @ParameterizedTest
    @MethodSource("unwrappable")
    void an_unproxyable_data_source_causes_a_warning_unless_a_workaround_is_applied(
            DataSource source, CapturedOutput output) {
        with(() -> CancellableJdbc.wrap(source)).run(context -> assertThat(context).hasNotFailed());
        with(() -> source).withPropertyValues("braid.jdbc.enabled=false").run(context -> assertThat(context).hasNotFailed());
        assertThat(output).doesNotContain(UNPROTECTED);

        with(() -> source).run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(source));

        assertThat(output).containsOnlyOnce(UNPROTECTED + " 'database'").contains("CancellableJdbc.wrap");
    }

    @Test
    void a_data_source_that_bypasses_post_processing_causes_a_warning(CapturedOutput output) {
        application.withInitializer(context -> context.getBeanFactory().registerSingleton("early", unpooled()))
                .run(_ -> assertThat(output).contains(UNPROTECTED + " 'early'"));
    }

    @Test
    void aot_processing_generates_the_proxy_class_that_is_used_at_runtime() {
        var hints = new RuntimeHints();
        try (var context = new AnnotationConfigApplicationContext()) {
            context.register(DataSourceAutoConfiguration.class, BraidTransactionAutoConfiguration.class);
            context.refreshForAotProcessing(hints);
        }

        application.run(context -> assertThat(hints.reflection().getTypeHint(context.getBean(DataSource.class).getClass())).isNotNull());
    }

    private ApplicationContextRunner with(Supplier<DataSource> source) {
        return application.withBean("database", DataSource.class, source);
    }

    private static DataSource unpooled() {
        return new DriverManagerDataSource(URL);
    }

    private static boolean isCancellable(Connection connection) {
        return CancellableJdbc.unwrap(connection) != connection;
    }

    private static void queryInTaskDuringTransaction(ApplicationContext context) throws InterruptedException {
        DataSource source = context.getBean(DataSource.class);
        FanOut policy = context.getBeanProvider(FanOutCustomizer.class).getIfAvailable(() -> (_, same) -> same).customize("queries", TASKS);
        var transactions = new JdbcTransactionManager(source);
        TransactionStatus transaction = transactions.getTransaction(null);
        try {
            policy.call(() -> new JdbcTemplate(source).queryForList("select 1"));
        } finally {
            transactions.rollback(transaction);
        }
    }

    /** A SQL function that cancels the current run. H2 calls it on the thread that executes the query. */
    public static final class CancelFunction {

        private static final ScopedValue<CancellableContext> RUN = ScopedValue.newInstance();

        private CancelFunction() {}

        public static int cancel() {
            RUN.get().cancel();
            LockSupport.parkNanos(100_000); // yield the carrier thread, which may be needed to send the cancel request
            return 1;
        }
    }

    /** Runs a practically endless query that cancels its own run. H2 ignores interrupts, so only a cancel request stops it. */
    private static void assertCancels(DataSource source) {
        var errorCode = new AtomicInteger();
        CancellableContext run = Context.current().withCancel();
        assertThatThrownBy(() -> run.call(() -> TASKS.call(() -> {
            try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
                assertThat(isCancellable(connection)).isTrue();
                statement.execute("create alias cancel_run for '" + CancelFunction.class.getName() + ".cancel'");
                return ScopedValue.where(CancelFunction.RUN, run)
                        .call(() -> statement.execute("select sum(cancel_run()) from system_range(1, 10000000000)"));
            } catch (SQLException e) {
                errorCode.set(e.getErrorCode());
                throw e;
            }
        }))).isInstanceOf(CancelledException.class);
        assertThat(errorCode).hasValue(ErrorCode.STATEMENT_WAS_CANCELED);
    }
}
