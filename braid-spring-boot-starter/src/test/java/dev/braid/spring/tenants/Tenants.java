package dev.braid.spring.tenants;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

/** The tenants' databases, and the thread-locals that say for which tenant a thread works. */
final class Tenants implements AutoCloseable {

    static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    /** The name of the default database, and of the visitor who has no tenant, user or MDC. */
    static final String NOBODY = "nobody";

    static final List<String> ALL = List.of("acme", "globex", "initech", NOBODY);

    private final Map<String, EmbeddedDatabase> databases = ALL.stream().collect(Collectors.toMap(name -> name, Tenants::database));

    DataSource router() {
        var router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return CURRENT.get();
            }
        };
        router.setTargetDataSources(Map.copyOf(databases));
        router.setDefaultTargetDataSource(databases.get(NOBODY));
        return router;
    }

    static void enter(String tenant) {
        CURRENT.set(tenant);
        MDC.put("tenant", tenant);
        SecurityContextHolder.setContext(new SecurityContextImpl(new TestingAuthenticationToken(tenant, "secret")));
    }

    static void leave() {
        CURRENT.remove();
        MDC.clear();
        SecurityContextHolder.clearContext();
    }

    /** Returns the owner of the database that a query reaches, and the calling thread's tenant, MDC entry and user. */
    static String state(JdbcTemplate database) {
        Authentication user = SecurityContextHolder.getContext().getAuthentication();
        return database.queryForObject("select name from owner", String.class) + " " + CURRENT.get() + " " + MDC.get("tenant") + " "
                + (user == null ? null : user.getName());
    }

    /** Returns what {@link #state} must return for code that works for {@code tenant}. */
    static String stateOf(String tenant) {
        return tenant + (" " + (tenant.equals(NOBODY) ? null : tenant)).repeat(3);
    }

    @Override
    public void close() {
        databases.values().forEach(EmbeddedDatabase::shutdown);
    }

    private static EmbeddedDatabase database(String owner) {
        EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
        new JdbcTemplate(database).execute("create table owner as select '" + owner + "' as name");
        return database;
    }
}
