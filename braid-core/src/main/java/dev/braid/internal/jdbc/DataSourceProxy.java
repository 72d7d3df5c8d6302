package dev.braid.internal.jdbc;

import dev.braid.internal.run.InterruptTarget;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Wraps the connections of a {@link DataSource}, or of its {@link ConnectionBuilder}. */
final class DataSourceProxy<T> extends JdbcProxy<T> {

    DataSourceProxy(T delegate) {
        super(delegate);
    }

    @Override
    @Nullable Object handle(Method method, Object @Nullable [] arguments) throws Throwable {
        Class<?> type = method.getReturnType();
        if (Connection.class.isAssignableFrom(type) && type.isInterface()) {
            Object result = call(InterruptTarget.ofCaller(), CallKind.CONNECT, _ -> forward(method, arguments));
            return result == null ? null : wrap((Connection) result, ConnectionBorrower.ofCaller());
        }
        Object result = forward(method, arguments);
        return result != null && ConnectionBuilder.class.isAssignableFrom(type) && type.isInterface()
                ? new DataSourceProxy<>(result).proxy
                : result;
    }
}
