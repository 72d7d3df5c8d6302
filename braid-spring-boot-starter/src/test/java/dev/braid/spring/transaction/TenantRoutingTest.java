package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import io.micrometer.context.ContextRegistry;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Tests which database tasks use when a data source routes by a thread-local tenant. The manual quotes this test. */
class TenantRoutingTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private final DataSource acme = new DriverManagerDataSource("jdbc:h2:mem:acme");
    private final DataSource globex = new DriverManagerDataSource("jdbc:h2:mem:globex");

    @EnableAutoConfiguration
    static class Application {}

    static class TenantDataSource extends AbstractRoutingDataSource {

        @Override
        protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
        }
    }

    @AfterEach
    void clearTenant() {
        TENANT.remove();
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
    }

    @Test
    void without_propagation_tasks_get_no_connection_even_if_there_is_a_default_database() {
        application(withDefault()).run(context -> {
            assertThatThrownBy(() -> databasesOfGlobexTasks(context.getBean(FanOut.class), context))
                    .rootCause()
                    .hasMessageContaining("registerThreadLocalAccessor");
            assertThat(databaseName(context.getBean(JdbcClient.class))).isEqualTo("globex");
        });
    }

    @Test
    void with_propagation_tasks_use_the_database_of_their_caller() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);

        application(withDefault()).run(context -> {
            FanOut queries = context.getBean(FanOut.class);

            assertThat(databasesOfGlobexTasks(queries, context)).containsExactly("globex", "globex");
            assertThat(databasesOfGlobexTasks(queries.withLimit(1), context)).containsExactly("globex", "globex");
        });
    }

    @Test
    void a_policy_created_outside_spring_propagates_the_tenant_too() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);

        application(withDefault())
                .run(context -> assertThat(databasesOfGlobexTasks(FanOut.limit(8), context)).containsExactly("globex", "globex"));
    }

    @Test
    void a_query_without_a_tenant_fails_if_there_is_no_default_database() {
        application(withoutDefault()).run(context -> assertThatThrownBy(() -> databaseName(context.getBean(JdbcClient.class)))
                .hasStackTraceContaining("Cannot determine target DataSource for lookup key [null]"));
    }

    private TenantDataSource withoutDefault() {
        var routing = new TenantDataSource();
        routing.setTargetDataSources(Map.of("acme", acme, "globex", globex)); // do not call setDefaultTargetDataSource
        return routing;
    }

    private TenantDataSource withDefault() {
        TenantDataSource routing = withoutDefault();
        routing.setDefaultTargetDataSource(acme);
        return routing;
    }

    private static ApplicationContextRunner application(TenantDataSource routing) {
        return new ApplicationContextRunner()
                .withInitializer(new ConfigDataApplicationContextInitializer())
                .withUserConfiguration(Application.class)
                .withBean(TenantDataSource.class, () -> routing);
    }

    private static List<String> databasesOfGlobexTasks(FanOut queries, ApplicationContext context) throws InterruptedException {
        JdbcClient database = context.getBean(JdbcClient.class);
        TENANT.set("globex"); // the default tenant is acme
        return queries.map(List.of(1, 2), _ -> databaseName(database));
    }

    private static String databaseName(JdbcClient database) {
        return database.sql("select lower(database())").query(String.class).single();
    }
}
