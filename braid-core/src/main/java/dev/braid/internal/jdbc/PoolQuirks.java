package dev.braid.internal.jdbc;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** What HikariCP, DBCP and Tomcat's pool need beyond standard JDBC. Only used after a cancellation, so lookups may be slow. */
final class PoolQuirks {

    /** These databases disappear with their last connection. */
    private static final Pattern IN_MEMORY =
            Pattern.compile("(?i)jdbc:(h2:(.*/)?mem:|(sqlite|duckdb):($|\\?|.*(:memory:|mode=memory|vfs=memdb)))");

    private static final Pattern POOL_HANDLES =
            Pattern.compile("\\.(hikari\\.pool|dbcp2\\.PoolingDataSource|tomcat\\.jdbc\\.pool|LazyConnectionDataSourceProxy)\\b");

    private final Connection connection;
    private final VendorTypes types;

    /** Whether an abort has been tried. If it hung, a second one would block the thread that closes the connection. */
    private boolean aborted;

    PoolQuirks(Connection connection, VendorTypes types) {
        this.connection = connection;
        this.types = types;
    }

    /** Returns whether closing the connection is known to return it to a pool, rather than to a transaction manager, for example. */
    boolean isPoolHandle() {
        Object implementation = connection instanceof Proxy ? Proxy.getInvocationHandler(connection) : connection;
        return POOL_HANDLES.matcher(implementation.getClass().getName()).find();
    }

    void onAborted() {
        aborted = true;
    }

    /**
     * Closes the session and has the pool replace the connection, unless that would destroy the database. {@link Connection#abort} is not
     * enough: SQLite and H2 ignore it, and Tomcat's pool hands out an aborted connection again unless it is configured to validate.
     */
    void evict() {
        if (succeeds(() -> IN_MEMORY.matcher(connection.getMetaData().getURL()).lookingAt())) {
            return;
        }
        boolean notified = succeeds(this::notifyHikari) || succeeds(this::notifyDbcp) || succeeds(this::notifyTomcat);
        if (aborted) {
            return;
        }
        try {
            connection.abort(Runnable::run);
            if (!notified) {
                connection.prepareStatement("SELECT 1").close(); // other pools evict a connection when they see a call fail
            }
        } catch (SQLException | UnsupportedOperationException | AbstractMethodError expected) {
            // the connection is closed, or its driver cannot abort
        }
    }

    /** HikariCP's public {@code evictConnection} needs the pool, which a connection does not lead to. */
    private boolean notifyHikari() throws ReflectiveOperationException, SQLException {
        Class<?> type = types.present("com.zaxxer.hikari.pool.ProxyConnection");
        Object handle = JdbcProxy.unwrap(connection.getMetaData().getConnection()); // this bypasses Spring's proxies
        if (type == null || !type.isInstance(handle)) {
            return false;
        }
        Method getEntry = type.getDeclaredMethod("getPoolEntry");
        Method markEvicted = getEntry.getReturnType().getDeclaredMethod("markEvicted");
        getEntry.setAccessible(true);
        markEvicted.setAccessible(true);
        markEvicted.invoke(getEntry.invoke(handle));
        if (!aborted) {
            ((Connection) handle).unwrap(Connection.class).close(); // a transaction manager may still hold the handle, and must not commit
        }
        return true;
    }

    /** DBCP discards a returned connection if the driver's connection is closed. Tomcat's JNDI data sources are a copy of DBCP. */
    private boolean notifyDbcp() throws ReflectiveOperationException, SQLException {
        for (String library : List.of("org.apache.commons.dbcp2", "org.apache.tomcat.dbcp.dbcp2")) {
            Class<?> type = types.wrapped(library + ".PoolableConnection");
            if (type != null) {
                ((Connection) type.getMethod("getInnermostDelegate").invoke(connection.unwrap(type))).close();
                return true;
            }
        }
        return false;
    }

    /** Tomcat's pool unwraps to this type, although its {@code isWrapperFor} denies that. */
    private boolean notifyTomcat() throws ReflectiveOperationException, SQLException {
        Class<?> type = types.present("org.apache.tomcat.jdbc.pool.PooledConnection");
        if (type != null) {
            type.getMethod("setDiscarded", boolean.class).invoke(connection.unwrap(type), true);
        }
        return type != null;
    }

    private static boolean succeeds(Callable<Boolean> step) {
        try {
            return step.call();
        } catch (Exception e) {
            return false; // another pool or version, a module that is not open, or a connection that is already broken
        }
    }
}
