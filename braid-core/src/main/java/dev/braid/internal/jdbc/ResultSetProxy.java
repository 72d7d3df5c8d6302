package dev.braid.internal.jdbc;

import dev.braid.internal.run.InterruptTarget;
import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Makes the fetching of rows cancellable. */
final class ResultSetProxy extends JdbcProxy<ResultSet> {

    private final StatementProxy owner;

    /** How many times the cursor has moved. */
    private long moves;

    /** The number of rows that were fetched when the statement was executed. Computed lazily; zero until then. */
    private long rowsOfFirstFetch;

    ResultSetProxy(ResultSet delegate, StatementProxy owner) {
        super(delegate);
        this.owner = owner;
    }

    @Override
    @Nullable Object handle(Method method, Object @Nullable [] arguments) throws Throwable {
        return switch (method.getName()) {
            case "next", "previous", "first", "last", "absolute", "relative", "beforeFirst", "afterLast" -> move(method, arguments);
            case "isLast", "isAfterLast", "refreshRow", "close" -> {
                InterruptTarget caller = InterruptTarget.ofCaller();
                yield owner.callAndReport(caller, owner.readKind(caller, method), _ -> forward(method, arguments));
            }
            case "insertRow", "updateRow", "deleteRow" ->
                    owner.execute(new SqlText("update"), CallKind.EXECUTE, _ -> forward(method, arguments));
            case "getStatement" -> forward(method, arguments) == null ? null : owner.proxy;
            default -> forward(method, arguments);
        };
    }

    private @Nullable Object move(Method method, Object @Nullable [] arguments) throws Throwable {
        owner.checkCursorsOpen();
        InterruptTarget caller = InterruptTarget.ofCaller();
        CallKind kind = owner.readKind(caller, method);
        if (caller != null && caller.isInterrupted() && isPastFirstFetch()) {
            kind = kind == CallKind.READ ? CallKind.EXECUTE : CallKind.FETCH_ABANDONED;
        }
        moves++;
        return owner.callAndReport(caller, kind, _ -> forward(method, arguments));
    }

    /**
     * Returns whether the cursor has moved past the rows that were fetched when the statement was executed. Those rows always stay
     * readable, because they may report a side effect, such as an acquired lock. Later fetches must be rejected eventually, because each
     * fetch may finish too quickly to be cancelled.
     */
    private boolean isPastFirstFetch() throws SQLException {
        if (rowsOfFirstFetch == 0) {
            rowsOfFirstFetch = owner.connection.quirks.rowsOfFirstFetch(delegate);
        }
        return moves > rowsOfFirstFetch;
    }

    void closeIfAbandoned(@Nullable InterruptTarget caller) {
        if (owner.isAbandoned(caller)) {
            try {
                proxy.close();
            } catch (SQLException expected) {
                // the query was cancelled; if the connection is broken, the caller's next call reports that
            }
        }
    }
}
