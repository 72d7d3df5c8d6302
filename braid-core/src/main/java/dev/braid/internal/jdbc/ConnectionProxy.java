package dev.braid.internal.jdbc;

import dev.braid.internal.jdbc.DriverAction.InterruptStatus;
import dev.braid.internal.run.InterruptTarget;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a connection and its statements. Protects the standard JDBC calls on the connection from interrupts, and reports those that affect
 * the transaction to the {@link TransactionGuard}.
 */
final class ConnectionProxy extends JdbcProxy<Connection> {

    private static final Set<String> STANDARD_METHODS =
            Stream.of(Connection.class.getDeclaredMethods()).map(Method::getName).collect(Collectors.toUnmodifiableSet());

    final OpenStatements statements = new OpenStatements();
    final DriverQuirks quirks;
    final TransactionGuard guard;
    final SessionState session = new SessionState();
    final LeakReclaimer reclaimer;
    final PoolQuirks pool;

    /** How to treat an ordinary call. Once a statement has been created, even a lazy connection no longer waits for its pool. */
    private CallKind ordinaryCall = CallKind.FIRST_USE;

    private boolean closed;

    /** The most recently opened result, which is the only one that can still be streaming. */
    private @Nullable ResultSetProxy lastResult;

    ConnectionProxy(Connection delegate, ConnectionBorrower borrower) {
        super(delegate);
        var types = new VendorTypes(delegate);
        quirks = new DriverQuirks(delegate, types, statements);
        pool = new PoolQuirks(delegate, types);
        reclaimer = new LeakReclaimer(proxy, pool, borrower);
        guard = new TransactionGuard(delegate, quirks, pool, session, reclaimer);
    }

    @Override
    @Nullable Object handle(Method method, Object @Nullable [] arguments) throws Throwable {
        reclaimer.onUse();
        // Driver-specific methods stay interruptible, because they may block for a long time, for example while waiting for notifications.
        if (!STANDARD_METHODS.contains(method.getName())) {
            return forward(method, arguments);
        }
        InterruptTarget caller = InterruptTarget.ofCaller();
        if (lastResult != null && mayRollBack(method, arguments)) {
            // Otherwise MariaDB's driver would drain the result during the rollback, which cannot be cancelled.
            lastResult.closeIfAbandoned(caller);
        }
        DriverAction forward = _ -> forward(method, arguments);
        return switch (method.getName()) {
            case "commit" -> call(caller, CallKind.CONTROL, interrupt -> guard.commit(interrupt, forward));
            case "rollback" -> call(caller, CallKind.CONTROL, interrupt -> arguments == null
                    ? guard.rollback(interrupt, forward)
                    : guard.rollbackToSavepoint(interrupt, forward));
            case "setAutoCommit" -> call(caller, ordinaryCall, interrupt -> arguments != null && arguments[0].equals(true)
                    ? guard.enableAutoCommit(interrupt, forward)
                    : guard.disableAutoCommit(interrupt, forward));
            case "setSavepoint", "releaseSavepoint" -> call(caller, ordinaryCall, interrupt -> guard.useSavepoint(interrupt, forward));
            case "setTransactionIsolation" -> use(caller, interrupt -> guard.changeIsolation(interrupt, forward));
            case "close" -> call(caller, CallKind.CONTROL, interrupt -> close(interrupt, forward));
            case "prepareStatement" -> wrapResult(use(caller, interrupt -> guard.prepare(interrupt, forward)), arguments);
            case "setReadOnly" -> use(caller, interrupt -> guard.changeSession(interrupt, forward));
            case "setSchema", "setCatalog" -> {
                session.onSchemaSelected();
                yield use(caller, interrupt -> guard.changeSession(interrupt, forward));
            }
            default -> wrapResult(use(caller, forward), arguments);
        };
    }

    void onResultOpened(ResultSetProxy result) {
        lastResult = result;
    }

    private boolean mayRollBack(Method method, Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "rollback", "close" -> arguments == null;
            case "commit", "setAutoCommit" -> guard.isIncomplete();
            default -> false;
        };
    }

    private @Nullable Object use(@Nullable InterruptTarget caller, DriverAction action) throws Throwable {
        try {
            return call(caller, ordinaryCall, action);
        } catch (SQLException e) {
            guard.afterFailure();
            if (guard.isIncomplete()) {
                guard.taint(); // the failed call may have been cleanup, such as restoring the schema
            }
            throw e;
        }
    }

    private @Nullable Object close(InterruptStatus interrupt, DriverAction close) throws Throwable {
        if (closed) {
            return close.run(interrupt); // the session may belong to the next borrower by now
        }
        closed = true;
        reclaimer.stopWatching();
        guard.beforeClose(interrupt);
        if (!session.mustBeEvicted()) {
            return close.run(interrupt);
        }
        pool.evict();
        try {
            return close.run(interrupt);
        } catch (SQLException expected) {
            return null; // the pool failed while trying to reset the evicted connection
        }
    }

    private @Nullable Object wrapResult(@Nullable Object result, Object @Nullable [] arguments) {
        if (result instanceof Statement statement) {
            ordinaryCall = CallKind.CONTROL;
            var wrapped = new StatementProxy(statement, this, arguments != null && arguments[0] instanceof String sql ? sql : "");
            statements.add(wrapped);
            return wrapped.proxy;
        }
        return result instanceof DatabaseMetaData metadata ? new MetaDataProxy(metadata, proxy).proxy : result;
    }
}
