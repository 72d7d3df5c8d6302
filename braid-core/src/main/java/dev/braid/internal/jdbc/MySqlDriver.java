package dev.braid.internal.jdbc;

import static dev.braid.internal.jdbc.Getters.get;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The parts of a driver's own API that a {@link MySqlSession} needs, for one connection. No method sends {@code KILL}. */
sealed interface MySqlDriver {

    /** Returns null if the driver is unknown, is hidden by its pool, or is Connector/J with several hosts. */
    static @Nullable MySqlDriver of(Connection connection, String driverName) {
        var types = new VendorTypes(connection);
        try {
            // A lookup that fails is slow, so the name rules out one driver. It does not identify a driver that wraps another.
            Class<?> type = driverName.startsWith("MySQL") ? null : types.wrapped("org.mariadb.jdbc.Connection");
            if (type != null) {
                return new MariaDb((Connection) connection.unwrap(type));
            }
            type = types.wrapped("com.mysql.cj.jdbc.JdbcConnection");
            // With several hosts, every call waits for the running statement. With replication, a waiting abort even holds a lock that the
            // statement needs after a socket error, so the two deadlock.
            return type == null || (boolean) get(connection.unwrap(type), "isProxySet")
                    ? null
                    : new ConnectorJ((Connection) connection.unwrap(type), type.getClassLoader());
        } catch (ReflectiveOperationException | SQLException otherVersion) {
            return null;
        }
    }

    /** Returns an object that the driver replaces whenever it connects to a server. */
    Object handshake() throws ReflectiveOperationException;

    /** Returns the connection ID that the server announced in the handshake. */
    long connectionId() throws ReflectiveOperationException;

    /** Opens another connection with the same address and credentials. */
    Connection connect() throws ReflectiveOperationException, SQLException;

    /** Returns whether there is any point in sending a cancel request for {@code statement} now. */
    default boolean isCancellable(Statement statement) throws ReflectiveOperationException {
        return true;
    }

    /** Tells the driver that {@code statement} is about to be stopped. */
    default void markCancelled(Statement statement) throws ReflectiveOperationException, SQLException {}

    /** Closes the socket, even while a statement is running. Returns false if the driver offers no way to do so. */
    boolean closeSocket() throws ReflectiveOperationException, SQLException, IOException;

    /** Closes the session. If a statement is running, this method may wait for it. */
    void disconnect() throws ReflectiveOperationException, SQLException;

    /** MariaDB Connector/J 3. Its {@code abort} sends an unverified {@code KILL} if a statement is running. */
    record MariaDb(Connection connection) implements MySqlDriver {

        @Override
        public Object handshake() throws ReflectiveOperationException {
            return get(connection, "getContext");
        }

        @Override
        public long connectionId() throws ReflectiveOperationException {
            return (long) get(connection, "getThreadId");
        }

        @Override
        public Connection connect() throws ReflectiveOperationException {
            Object builder = get(connection, "getContext", "getConf", "toBuilder");
            Class<?> haMode = load("export.HaMode");
            builder.getClass().getMethod("haMode", haMode).invoke(builder, haMode.getField("NONE").get(null));
            builder.getClass().getMethod("addresses", List.class).invoke(builder, List.of(address()));
            builder.getClass().getMethod("initSql", String.class).invoke(builder, (Object) null);
            return (Connection) load("Driver").getMethod("connect", load("Configuration")).invoke(null, get(builder, "build"));
        }

        private Object address() throws ReflectiveOperationException {
            Object address = get(connection, "getClient", "getHostAddress");
            try {
                if ((boolean) get(connection, "getContext", "getConf", "useIpForKillQuery")
                        && get(connection, "getClient", "getSocketIp") instanceof String ip) {
                    Object port = address.getClass().getField("port").get(address);
                    return address.getClass().getMethod("from", String.class, int.class).invoke(null, ip, port);
                }
            } catch (NoSuchMethodException otherVersion) {
                // this version has no such option
            }
            return address;
        }

        /** A failover client is left alone, because it would reconnect and run the statement again. */
        @Override
        public boolean closeSocket() throws ReflectiveOperationException, IOException {
            Object client = get(connection, "getClient");
            Field socket = load("client.impl.StandardClient").getDeclaredField("socket");
            if (!socket.getDeclaringClass().isInstance(client) || !socket.trySetAccessible()) {
                return false;
            }
            ((Socket) socket.get(client)).close();
            disconnect();
            return true;
        }

        @Override
        public void disconnect() throws ReflectiveOperationException {
            get(connection, "getClient", "close"); // Connection.close() would return the connection to the driver's own pool
        }

        private Class<?> load(String name) throws ClassNotFoundException {
            return Class.forName("org.mariadb.jdbc." + name, true, connection.getClass().getClassLoader());
        }
    }

    /** MySQL Connector/J with a single host. */
    record ConnectorJ(Connection connection, ClassLoader loader) implements MySqlDriver {

        /** The time that the driver allows for its own cancel requests. By default, other connections wait forever. */
        private static final String TIMEOUT_MILLIS = "30000";

        @Override
        public Object handshake() throws ReflectiveOperationException {
            return get(connection, "getSession", "getServerSession");
        }

        @Override
        public long connectionId() throws ReflectiveOperationException {
            return (long) get(connection, "getSession", "getThreadId");
        }

        @Override
        public Connection connect() throws ReflectiveOperationException, SQLException {
            var properties = (Properties) get(connection, "getSession", "getHostInfo", "exposeAsProperties"); // includes the address
            properties.putIfAbsent("connectTimeout", TIMEOUT_MILLIS);
            properties.putIfAbsent("socketTimeout", TIMEOUT_MILLIS);
            return ((Driver) load("jdbc.NonRegisteringDriver").getConstructor().newInstance()).connect("jdbc:mysql://", properties);
        }

        @Override
        public boolean isCancellable(Statement statement) throws ReflectiveOperationException {
            Class<?> query = load("Query");
            try {
                return ((AtomicBoolean) query.getMethod("getStatementExecuting").invoke(statement.unwrap(query))).get();
            } catch (SQLException closed) {
                return false;
            }
        }

        /** Makes the driver skip the rest of a batch, and throw the same exception as after its own cancel request. */
        @Override
        public void markCancelled(Statement statement) throws ReflectiveOperationException, SQLException {
            Class<?> query = load("Query");
            Class<?> status = load("Query$CancelStatus");
            query.getMethod("setCancelStatus", status).invoke(statement.unwrap(query), status.getField("CANCELED_BY_USER").get(null));
        }

        @Override
        public boolean closeSocket() throws SQLException {
            disconnect();
            return true;
        }

        @Override
        public void disconnect() throws SQLException {
            connection.abort(Runnable::run);
        }

        private Class<?> load(String name) throws ClassNotFoundException {
            return Class.forName("com.mysql.cj." + name, true, loader);
        }
    }
}
