package dev.braid.spring.transaction;

import static org.springframework.aot.hint.MemberCategory.ACCESS_PUBLIC_FIELDS;
import static org.springframework.aot.hint.MemberCategory.INVOKE_DECLARED_METHODS;
import static org.springframework.aot.hint.MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS;
import static org.springframework.aot.hint.MemberCategory.INVOKE_PUBLIC_METHODS;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Registers the proxy and reflection hints that statement cancellation and the transaction check need in a native image. */
final class JdbcHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        for (Class<?> type : List.of(DataSource.class, ConnectionBuilder.class, Connection.class, DatabaseMetaData.class, Statement.class,
                PreparedStatement.class, CallableStatement.class, ResultSet.class)) {
            hints.proxies().registerJdkProxy(type);
            hints.reflection().registerType(type, INVOKE_PUBLIC_METHODS);
        }
        for (String type : List.of("org.mariadb.jdbc.Driver", "org.mariadb.jdbc.Configuration", "org.mariadb.jdbc.Configuration$Builder",
                "org.mariadb.jdbc.HostAddress", "org.mariadb.jdbc.export.HaMode", "org.mariadb.jdbc.client.Client",
                "com.mysql.cj.Query", "com.mysql.cj.Query$CancelStatus", "com.mysql.cj.Session", "com.mysql.cj.NativeSession",
                "com.mysql.cj.conf.HostInfo", "com.mysql.cj.jdbc.JdbcConnection", "com.mysql.cj.jdbc.ConnectionImpl")) {
            hints.reflection().registerTypeIfPresent(loader, type, INVOKE_PUBLIC_METHODS, ACCESS_PUBLIC_FIELDS);
        }
        hints.reflection()
                .registerTypeIfPresent(loader, "org.mariadb.jdbc.client.impl.StandardClient", type -> type.withField("socket"))
                .registerTypeIfPresent(loader, "com.mysql.cj.jdbc.NonRegisteringDriver", INVOKE_PUBLIC_CONSTRUCTORS);
        for (String type : List.of("org.postgresql.PGConnection", "org.postgresql.PGStatement", "org.postgresql.util.PSQLWarning",
                "org.postgresql.util.ServerErrorMessage", "org.mariadb.jdbc.Connection", "org.mariadb.jdbc.client.Context",
                "org.sqlite.SQLiteConnection", "org.apache.commons.dbcp2.PoolableConnection",
                "org.apache.tomcat.jdbc.pool.PooledConnection")) {
            hints.reflection().registerTypeIfPresent(loader, type, INVOKE_PUBLIC_METHODS);
        }
        hints.reflection()
                .registerTypeIfPresent(loader, "com.zaxxer.hikari.pool.ProxyConnection", INVOKE_DECLARED_METHODS)
                .registerTypeIfPresent(loader, "com.zaxxer.hikari.pool.PoolEntry", INVOKE_DECLARED_METHODS)
                .registerTypeIfPresent(loader, HikariPoolMirror.DATA_SOURCE, type -> type.withField(HikariPoolMirror.FIELD))
                .registerTypeIfPresent(loader, "org.springframework.jdbc.datasource.ConnectionHolder",
                        type -> type.withField(CallerTransactions.TRANSACTION_FIELD))
                .registerTypeIfPresent(loader, "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource",
                        type -> type.withField(Router.LENIENT_FIELD));
    }
}
