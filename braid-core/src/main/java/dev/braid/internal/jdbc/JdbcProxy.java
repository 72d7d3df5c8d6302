package dev.braid.internal.jdbc;

import dev.braid.internal.jdbc.DriverAction.InterruptStatus;
import dev.braid.internal.run.InterruptTarget;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The invocation handler behind a wrapped JDBC object. Subclasses decide which calls may reach the database, and wrap the results of those
 * calls.
 */
public abstract class JdbcProxy<T> implements InvocationHandler {

    final T delegate;

    /** The object that users get in place of the delegate. */
    final T proxy;

    @SuppressWarnings("unchecked") // T is one of the delegate's interfaces
    JdbcProxy(T delegate) {
        this.delegate = delegate;
        this.proxy = (T) ProxyFactory.newProxy(delegate, this);
    }

    public static DataSource wrap(DataSource source) {
        return unwrap(source) != source ? source : new DataSourceProxy<>(source).proxy;
    }

    /**
     * Wraps a connection. If the caller is a task, the borrower is unknown, because the connection may belong to other code that keeps
     * using the original.
     */
    public static Connection wrap(Connection connection) {
        return wrap(connection, InterruptTarget.ofCaller() == null ? ConnectionBorrower.ofCaller() : ConnectionBorrower.UNKNOWN);
    }

    static Connection wrap(Connection connection, ConnectionBorrower borrower) {
        return unwrap(connection) != connection ? connection : new ConnectionProxy(connection, borrower).proxy;
    }

    /** Returns the delegate if {@code object} is one of these proxies; otherwise {@code object}. */
    public static Object unwrap(Object object) {
        return object instanceof Proxy && Proxy.getInvocationHandler(object) instanceof JdbcProxy<?> handler ? handler.delegate : object;
    }

    @Override
    public final @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
        for (int i = 0; arguments != null && i < arguments.length; i++) {
            arguments[i] = unwrap(arguments[i]); // the delegate expects unwrapped objects, for example in equals()
        }
        return method.getDeclaringClass() == Object.class ? forward(method, arguments) : handle(method, arguments);
    }

    abstract @Nullable Object handle(Method method, Object @Nullable [] arguments) throws Throwable;

    /** Runs {@code action}. If Braid can interrupt the calling code, the interrupt is deferred during the call. */
    final @Nullable Object call(@Nullable InterruptTarget caller, CallKind kind, DriverAction action) throws Throwable {
        return caller == null ? action.run(InterruptStatus.NONE) : new DriverCall(caller, null, kind).invoke(action);
    }

    final @Nullable Object forward(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(delegate, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
