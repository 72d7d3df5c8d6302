package dev.braid.internal.jdbc;

import dev.braid.internal.run.InterruptTarget;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import org.jspecify.annotations.Nullable;

/** Protects catalog queries from interrupts, and makes {@code getConnection()} return the connection's proxy. */
final class MetaDataProxy extends JdbcProxy<DatabaseMetaData> {

    private final Connection connection;

    MetaDataProxy(DatabaseMetaData delegate, Connection connection) {
        super(delegate);
        this.connection = connection;
    }

    @Override
    @Nullable Object handle(Method method, Object @Nullable [] arguments) throws Throwable {
        Object result = call(InterruptTarget.ofCaller(), CallKind.CONTROL, _ -> forward(method, arguments));
        return method.getName().equals("getConnection") ? connection : result;
    }
}
