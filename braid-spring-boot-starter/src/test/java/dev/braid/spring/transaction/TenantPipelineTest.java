package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import io.micrometer.context.ContextRegistry;
import io.opentelemetry.api.baggage.Baggage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** Tests a paged export against two tenants' databases, of which acme's is the default. */
class TenantPipelineTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private final EmbeddedDatabase acme = databaseWithOrders("acme", 5);
    private final EmbeddedDatabase globex = databaseWithOrders("globex", 25);
    private Runnable onConnect = () -> {};

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withInitializer(new ConfigDataApplicationContextInitializer())
            .withUserConfiguration(TenantRoutingTest.Application.class)
            .withPropertyValues("braid.fan-out.queries.limit=4", "braid.fan-out.queries.retry.times=2")
            .withBean(DataSource.class, this::routing)
            .withBean(OrderExport.class);

    record Order(int id, String owner) {}

    record OrderExport(FanOut queries, JdbcTemplate database) {

        void export() throws InterruptedException {
            orderIds().parallel(queries, this::loadOrder).forEach(this::archive);
        }

        Pipeline<Integer> orderIds() {
            return Pipeline.generate(emitter -> {
                for (List<Integer> page = idsAfter(0); !page.isEmpty(); page = idsAfter(page.getLast())) {
                    for (int id : page) {
                        emitter.emit(id);
                    }
                }
            });
        }

        List<Integer> idsAfter(int id) throws InterruptedException {
            return queries.call(
                    () -> database.query("select id from orders where id > ? order by id limit 10", (row, _) -> row.getInt(1), id));
        }

        Order loadOrder(int id) {
            return database.queryForObject("select owner from orders where id = ?", (row, _) -> new Order(id, row.getString(1)), id);
        }

        void archive(Order order) {
            database.update("insert into archive values (?, ?)", order.id(), order.owner());
        }
    }

    @BeforeEach
    void selectGlobex() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        TENANT.set("globex");
    }

    @AfterEach
    void cleanUp() {
        TENANT.remove();
        MDC.clear();
        SecurityContextHolder.clearContext();
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        acme.shutdown();
        globex.shutdown();
    }

    @Test
    void P11_the_export_archives_the_same_rows_as_a_loop_despite_a_transient_failure() {
        application.run(context -> {
            OrderExport job = context.getBean(OrderExport.class);
            for (int id = 1; id <= 25; id++) {
                job.archive(job.loadOrder(id));
            }
            List<Order> expected = archiveOf(globex);
            job.database().update("delete from archive");
            var busy = new AtomicBoolean(true);
            onConnect = () -> {
                if (busy.getAndSet(false)) {
                    throw new QueryTimeoutException("busy");
                }
            };

            job.export();

            assertThat(archiveOf(globex)).hasSize(25).isEqualTo(expected);
            assertThat(archiveOf(acme)).isEmpty();
        });
    }

    @Test
    void P11_every_query_of_the_export_has_the_callers_user_mdc_and_trace_context() {
        application.run(context -> {
            Set<String> seen = ConcurrentHashMap.newKeySet();
            onConnect = () -> seen.add(Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication()).getName()
                    + " " + MDC.get("job") + " " + Baggage.current().getEntryValue("region"));
            SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "secret"));
            MDC.put("job", "export");

            try (var _ = Baggage.builder().put("region", "north").build().makeCurrent()) {
                context.getBean(OrderExport.class).export();
            }

            assertThat(seen).containsExactly("ada export north");
        });
    }

    private DataSource routing() {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }

            @Override
            protected DataSource determineTargetDataSource() {
                onConnect.run();
                return super.determineTargetDataSource();
            }
        };
        routing.setTargetDataSources(Map.of("acme", acme, "globex", globex));
        routing.setDefaultTargetDataSource(acme);
        return routing;
    }

    private static EmbeddedDatabase databaseWithOrders(String owner, int count) {
        EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
        var sql = new JdbcTemplate(database);
        sql.execute("create table orders (id int, owner varchar); create table archive (id int, owner varchar)");
        sql.update("insert into orders select x, ? from system_range(1, ?)", owner, count);
        return database;
    }

    private static List<Order> archiveOf(DataSource database) {
        return new JdbcTemplate(database)
                .query("select * from archive order by id", (row, _) -> new Order(row.getInt(1), row.getString(2)));
    }
}
