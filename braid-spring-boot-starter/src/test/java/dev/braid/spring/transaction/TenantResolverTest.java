package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import io.micrometer.context.ContextRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.TenantId;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests which Hibernate sessions are refused to a task. The caller's tenant is globex, and the resolver falls back to acme. */
@ParameterizedClass
@EnumSource
class TenantResolverTest {

    private static final FanOut PLAIN = FanOut.limit(2);
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    enum Separation { COLUMN, SCHEMA }

    @Entity(name = "Invoice")
    static class SharedInvoice {

        @Id
        int id;

        @TenantId
        @Nullable String tenant;
    }

    @Entity(name = "Invoice")
    static class Invoice {

        @Id
        int id;
    }

    public static class Resolver implements CurrentTenantIdentifierResolver<String> {

        @Override
        public String resolveCurrentTenantIdentifier() {
            return Objects.requireNonNullElse(TENANT.get(), "acme");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }

        @Override
        public boolean isRoot(String tenant) {
            return tenant.equals("root");
        }
    }

    @SuppressWarnings("serial")
    private final class Schemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {

        @Override
        protected DataSource selectAnyDataSource() {
            return source;
        }

        @Override
        protected DataSource selectDataSource(String tenant) {
            return source;
        }

        @Override
        public Connection getConnection(String tenant) throws SQLException {
            Connection connection = source.getConnection();
            connection.setSchema(tenant);
            return connection;
        }
    }

    private final Separation separation;
    private final DataSource source =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;DATABASE_TO_LOWER=TRUE");
    private final JdbcTemplate database = new JdbcTemplate(source);
    private final LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();

    TenantResolverTest(Separation separation) {
        this.separation = separation;
    }

    @BeforeEach
    void start() {
        database.execute("create table invoice (id int, tenant varchar)");
        List.of("acme", "globex", "initech").forEach(name -> database.execute(
                "create schema " + name + "; create table " + name + ".invoice (id int, tenant varchar default '" + name + "')"));
        Map<String, Object> settings = new HashMap<>();
        if (separation == Separation.SCHEMA) {
            settings.put(MultiTenancySettings.MULTI_TENANT_CONNECTION_PROVIDER, new Schemas());
            settings.put(MultiTenancySettings.MULTI_TENANT_IDENTIFIER_RESOLVER, new Resolver());
        } else {
            settings.put(MultiTenancySettings.MULTI_TENANT_IDENTIFIER_RESOLVER, Resolver.class.getName());
        }
        unit.setDataSource(source);
        unit.setManagedTypes(PersistenceManagedTypes.of((separation == Separation.SCHEMA ? Invoice.class : SharedInvoice.class).getName()));
        unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        unit.setJpaPropertyMap(settings);
        unit.afterPropertiesSet();
        TENANT.set("globex");
    }

    @AfterEach
    void stop() {
        TENANT.remove();
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        unit.destroy();
        database.execute("shutdown");
    }

    @Test
    void a_session_is_refused_if_the_tenant_was_lost() {
        assertRefused(() -> PLAIN.run(this::store));
        assertRefused(() -> PLAIN.run(() -> PLAIN.run(this::store)));
        assertRefused(() -> PLAIN.run(() -> sessions().inStatelessTransaction(session -> session.insert(newInvoice()))));
        store();

        assertThat(owners()).containsExactly("globex");
    }

    @Test
    void a_registered_tenant_reaches_the_task_which_may_then_select_the_default() throws InterruptedException {
        assertRefused(() -> PLAIN.run(() -> storeAs("acme")));
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);

        PLAIN.run(this::store);
        PLAIN.run(() -> storeAs("acme"));

        assertThat(owners()).containsExactly("acme", "globex");
    }

    @Test
    void a_task_may_select_a_tenant_itself() throws InterruptedException {
        PLAIN.withLimit(1).forEach(List.of("initech", "initech", "globex"), this::storeAs);

        assertThat(owners()).containsExactly("globex", "initech", "initech");
    }

    @Test
    void a_caller_without_a_tenant_has_nothing_to_lose() throws InterruptedException {
        TENANT.remove();

        PLAIN.run(this::store);

        assertThat(owners()).containsExactly("acme");
    }

    @Test
    void plain_jdbc_is_not_refused() throws InterruptedException {
        PLAIN.run(() -> database.update("insert into invoice values (1, 'globex')"));

        assertThat(owners()).containsExactly("globex");
    }

    @Test
    void a_session_with_an_explicit_tenant_is_not_refused_even_for_the_default() throws InterruptedException {
        PLAIN.forEach(List.of("acme", "globex"), tenant -> {
            try (Session session = sessions().withOptions().tenantIdentifier((Object) tenant).openSession()) {
                session.inTransaction(_ -> session.persist(newInvoice()));
            }
        });

        assertThat(owners()).containsExactly("acme", "globex");
    }

    @Test
    void the_resolver_still_decides_who_is_root_and_is_forgotten_with_its_factory() {
        var checked = (CheckedTenantResolver) sessions().unwrap(SessionFactoryImplementor.class).getCurrentTenantIdentifierResolver();
        assertThat(List.of("root", "acme")).map(checked::isRoot).containsExactly(true, false);
        assertThat(TenantKey.CHECKED).contains(checked.key());

        unit.destroy();

        assertThat(TenantKey.CHECKED).doesNotContain(checked.key());
    }

    private EntityManagerFactory factory() {
        return Objects.requireNonNull(unit.getObject());
    }

    private SessionFactory sessions() {
        return factory().unwrap(SessionFactory.class);
    }

    private Object newInvoice() {
        return separation == Separation.SCHEMA ? new Invoice() : new SharedInvoice();
    }

    private void store() {
        EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory());
        new TransactionTemplate(new JpaTransactionManager(factory())).executeWithoutResult(_ -> entities.persist(newInvoice()));
    }

    private void storeAs(String tenant) {
        TENANT.set(tenant);
        store();
    }

    private List<@Nullable String> owners() {
        return database.queryForList("select tenant from invoice union all select tenant from acme.invoice"
                + " union all select tenant from globex.invoice union all select tenant from initech.invoice order by 1", String.class);
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).hasStackTraceContaining("Test$Resolver did not reach this task").hasStackTraceContaining(
                "registerThreadLocalAccessor(\"tenant\", TENANT)");
    }
}
