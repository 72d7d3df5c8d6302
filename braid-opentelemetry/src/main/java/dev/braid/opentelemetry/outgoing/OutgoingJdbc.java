package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.jdbc.CancellableJdbc;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.TextMapSetter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Propagates the trace context, deadline and cancellation to JDBC statements.
 *
 * <pre>{@code
 * try (var query = connection.prepareStatement(OutgoingJdbc.traced("SELECT name FROM user"))) {
 *     return OutgoingJdbc.call(query, q -> names(q.executeQuery()));
 * }
 * }</pre>
 */
public final class OutgoingJdbc {

    private static final TextMapSetter<Map<String, String>> FIELDS = (fields, name, value) -> {
        if (fields != null) {
            fields.put(name, value);
        }
    };

    private OutgoingJdbc() {}

    /**
     * Appends the current trace context to a statement as a sqlcommenter comment. The comment goes before any trailing semicolon and looks
     * like this: {@code SELECT 1 /*traceparent='00-…-01'*}{@code /}.
     *
     * <p>The statement is returned unchanged if there is no current trace. It is also unchanged if it contains {@code --} or {@code /*},
     * even in a string literal, because sqlcommenter requires statements with comments to be left alone. The same goes for a JDBC escape
     * ({@code {call …}}), after which drivers do not accept a comment.
     *
     * <p>The comment makes every statement's text unique, which defeats prepared statement and query plan caches.
     *
     * @see <a href="https://google.github.io/sqlcommenter/spec/">sqlcommenter</a>
     */
    public static String traced(String sql) {
        if (sql.contains("/*") || sql.contains("--") || sql.stripLeading().startsWith("{")) {
            return sql;
        }
        Map<String, String> fields = new TreeMap<>();
        W3CTraceContextPropagator.getInstance().inject(io.opentelemetry.context.Context.current(), fields, FIELDS);
        if (fields.isEmpty()) {
            return sql;
        }
        String statement = sql.stripTrailing();
        int end = statement.endsWith(";") ? statement.length() - 1 : statement.length();
        return statement.substring(0, end) + " " + comment(fields) + statement.substring(end);
    }

    private static String comment(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "='" + encode(field.getValue()) + "'")
                .collect(Collectors.joining(",", "/*", "*/"));
    }

    /** URL-encodes the value, so that a quote or slash in it cannot terminate the quoted string or the SQL comment. */
    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Calls {@code function} with the statement, subject to the deadline and cancellation of the {@linkplain Context#current() current
     * context}. Read all results inside the function.
     *
     * <p>The query timeout is set to the context's remaining time, rounded up to whole seconds, unless the statement already has a shorter
     * one. If the context is cancelled, the statement is {@linkplain Statement#cancel() cancelled} repeatedly until the function returns or
     * throws. If the cancel requests fail or hang for one second, the connection is aborted.
     *
     * <p>A wrapped data source already cancels statements in tasks. This method also cancels them outside tasks, and adds the query
     * timeout. That timeout is less precise than cancellation, but if the driver delegates it to the server, it applies even after a client
     * crash. No timeout is set on MySQL and MariaDB, where it could stop another session's query, or half of a write.
     *
     * <p>This method waits for the function and for any cancel request in flight, so no late request can reach the statement. It restores
     * the original query timeout before returning.
     *
     * <p>Interrupting a virtual thread closes the socket from which the thread is reading. To keep the connection open, obtain it from a
     * {@linkplain CancellableJdbc#wrap(javax.sql.DataSource) wrapped data source}.
     *
     * @return the result of {@code function}
     * @throws dev.braid.DeadlineExceededException if the deadline has already passed
     * @throws dev.braid.CancelledException if the context is already cancelled for another reason
     * @throws IllegalArgumentException if the database is DuckDB, for the reason given in {@link CancellableJdbc#call}
     * @throws SQLException if setting the query timeout fails, unless the driver simply does not support timeouts
     * @throws X if {@code function} throws it, including as a result of cancelling the statement
     */
    public static <S extends Statement, R extends @Nullable Object, X extends Exception> R call(
            S statement, TaskFunction<? super S, ? extends R, X> function) throws SQLException, X, InterruptedException {
        Objects.requireNonNull(function, "function");
        Context context = Context.current();
        context.throwIfCancelled();
        try (var _ = QueryTimeout.set(context, statement)) {
            return CancellableJdbc.<S, R, X>call(statement, function);
        }
    }
}
