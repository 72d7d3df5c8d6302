package dev.braid.internal.jdbc;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Workarounds for specific connection pools. They are used only after a cancellation, so slow lookups are acceptable. */
final class PoolQuirks {

    /** Matches the URLs of in-memory databases, which are destroyed when their last connection is closed. */
    private static final Pattern IN_MEMORY =
            Pattern.compile("(?i)jdbc:(h2:(.*/)?mem:|(sqlite|duckdb):($|\\?|.*(:memory:|mode=memory|vfs=memdb)))");

    private static final Pattern POOL_HANDLES =
            Pattern.compile("\\.(hikari\\.pool|dbcp2\\.PoolingDataSource|tomcat\\.jdbc\\.pool|c3p0|LazyConnectionDataSourceProxy)\\b");

    private final Connection connection;
    private final VendorTypes types;

    /** Whether an abort has been attempted. If that abort hung, a second abort would block the thread that closes the connection. */
    private boolean aborted;

    PoolQuirks(Connection connection, VendorTypes types) {
        this.connection = connection;
        this.types = types;
    }

    /** Returns whether closing the connection is known to return it to a pool, rather than to a transaction manager, for example. */
    boolean isPoolHandle() {
        Object implementation = connection instanceof Proxy ? Proxy.getInvocationHandler(connection) : connection;
        return POOL_HANDLES.matcher(implementation.getClass().getName()).find()
                || succeeds(() -> !(boolean) invoke(invoke(connection, "getHandler"), "isEnlisted")); // Agroal, outside JTA
    }

    /**
     * Returns the driver's connection, if the pool exposes it. Aborts must target that connection: aborting the pool's handle would make
     * c3p0 and Agroal 2 lose a pool slot permanently.
     */
    static Connection physical(Connection connection) throws SQLException {
        Connection handle = handle(connection);
        return handle.isWrapperFor(Connection.class) ? handle.unwrap(Connection.class) : handle;
    }

    void onAborted() {
        aborted = true;
    }

    /**
     * Closes the session and has the pool replace the connection, unless that would destroy the database. {@link Connection#abort} is not
     * enough: SQLite and H2 ignore it, and Tomcat's pool hands out an aborted connection again unless validation is enabled.
     */
    void evict() {
        // Spring's lazy proxy has not borrowed a connection yet, and eviction would force the proxy to borrow one.
        if (connection.toString().startsWith("Lazy Connection proxy")
                || succeeds(() -> IN_MEMORY.matcher(connection.getMetaData().getURL()).lookingAt())) {
            return;
        }
        boolean notified = succeeds(this::notifyHikari) || succeeds(this::notifyDbcp) || succeeds(this::notifyTomcat)
                || succeeds(() -> invoke(invoke(handle(connection), "getHandler"), "setFlushOnly") == null); // Agroal
        if (aborted) {
            return;
        }
        try {
            Connection physical = physical(connection);
            MySqlSession mySql = MySqlSession.of(connection);
            if (mySql != null) {
                mySql.disconnect(); // if a task is still running a statement, MariaDB's abort would send an unverified KILL
            }
            physical.abort(Runnable::run);
            if (physical != handle(connection)) {
                // A transaction manager may still hold the pool's handle. Closing the physical connection keeps the manager from
                // committing.
                physical.close();
            }
            if (!notified) {
                connection.prepareStatement("SELECT 1").close(); // other pools evict a connection when they see a call fail
            }
        } catch (SQLException | UnsupportedOperationException | AbstractMethodError expected) {
            // the connection is closed, or its driver cannot abort
        }
    }

    /**
     * Marks the connection as evicted in HikariCP. Uses reflection, because the public {@code evictConnection} requires the pool, which
     * cannot be obtained from a connection.
     */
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
            ((Connection) handle).unwrap(Connection.class).close(); // unlike an abort, this leaves no warning in the server's log
        }
        return true;
    }

    /** DBCP discards a returned connection if the driver's connection is closed. Tomcat's JNDI data sources use a copy of DBCP. */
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

    /**
     * Tells Tomcat's pool to discard the connection. Unwrapping to {@code PooledConnection} works, even though {@code isWrapperFor} returns
     * false.
     */
    private boolean notifyTomcat() throws ReflectiveOperationException, SQLException {
        Class<?> type = types.present("org.apache.tomcat.jdbc.pool.PooledConnection");
        if (type != null) {
            type.getMethod("setDiscarded", boolean.class).invoke(connection.unwrap(type), true);
        }
        return type != null;
    }

    /** Returns the pool's handle behind any Spring proxies. Calling {@code unwrap} on such a proxy would just return the proxy. */
    private static Connection handle(Connection outer) {
        try {
            return outer instanceof Proxy ? handle((Connection) JdbcProxy.unwrap(invoke(outer, "getTargetConnection"))) : outer;
        } catch (ReflectiveOperationException anotherProxy) {
            return outer;
        }
    }

    private static Object invoke(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static boolean succeeds(Callable<Boolean> step) {
        try {
            return step.call();
        } catch (Exception e) {
            return false; // the pool or its version is different, its module is not open, or the connection is already broken
        }
    }
}
