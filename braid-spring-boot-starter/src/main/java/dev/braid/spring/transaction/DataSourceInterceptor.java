package dev.braid.spring.transaction;

import dev.braid.jdbc.CancellableJdbc;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Makes the connections of a data source cancellable, and reports them to the transaction warning. As a record, it makes two proxies of
 * the same data source equal, so they share a transaction.
 */
record DataSourceInterceptor(Set<Feature> features, HikariPoolMirror pool) implements MethodInterceptor {

    enum Feature {
        CANCELLATION,
        TRANSACTION_WARNING
    }

    private static final boolean SPRING_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy", DataSourceInterceptor.class.getClassLoader());

    private static final List<Method> CONNECTING = Stream.of(DataSource.class.getMethods())
            .filter(method -> method.getName().equals("getConnection") || method.getName().equals("createConnectionBuilder"))
            .toList();

    /** Returns the method of {@link DataSource} that {@code method} implements, if it provides connections; otherwise null. */
    static @Nullable Method asConnecting(Method method) {
        for (Method standard : CONNECTING) {
            if (standard.getName().equals(method.getName()) && Arrays.equals(standard.getParameterTypes(), method.getParameterTypes())) {
                return standard;
            }
        }
        return null;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var source = (DataSource) Objects.requireNonNull(call.getThis());
        var proxy = (DataSource) ((ProxyMethodInvocation) call).getProxy();
        try {
            Method connecting = asConnecting(call.getMethod());
            if (connecting == null) {
                unwrapConnections(call.getArguments());
                return call.proceed();
            }
            if (features.contains(Feature.TRANSACTION_WARNING)) {
                ResourcePropagator.onConnection(proxy);
            }
            return features.contains(Feature.CANCELLATION) ? connect(source, connecting, call) : call.proceed();
        } finally {
            pool.copy(source, proxy);
        }
    }

    /** Methods such as {@code evictConnection} and {@code shouldClose} recognize only the data source's own connections. */
    private static void unwrapConnections(@Nullable Object[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof Connection connection) {
                arguments[i] = CancellableJdbc.unwrap(connection);
            }
        }
    }

    private static @Nullable Object connect(DataSource source, Method connecting, MethodInvocation call) throws Throwable {
        if (SPRING_JDBC && SpringJdbc.lendsWrappedConnection(source)) {
            return call.proceed();
        }
        if (CancellableJdbc.appliesToCaller()) {
            return AopUtils.invokeJoinpointUsingReflection(CancellableJdbc.wrap(source), connecting, call.getArguments());
        }
        Object result = call.proceed();
        return result instanceof Connection connection && isOpaqueHandle(connection) ? CancellableJdbc.wrap(connection) : result;
    }

    /**
     * A connection that is taken outside tasks may be passed to one, but it may also be cast to its driver's class by code that knows
     * nothing of Braid. So it is wrapped only if its class is of no use to callers. In a native image, wrapping would hide interfaces too.
     */
    private static boolean isOpaqueHandle(Connection connection) {
        return (connection instanceof Proxy || connection.getClass().getName().startsWith("com.zaxxer.hikari."))
                && !NativeDetector.inNativeImage();
    }

    /** Loaded only if the application has spring-jdbc. */
    private static final class SpringJdbc {

        /** A transaction manager bypasses a transaction-aware proxy, so it would not learn what a second wrapper there had rejected. */
        static boolean lendsWrappedConnection(DataSource source) {
            DataSource target = source instanceof TransactionAwareDataSourceProxy aware ? aware.getTargetDataSource() : null;
            if (target != null
                    && TransactionSynchronizationManager.getResource(target) instanceof ConnectionHolder holder
                    && holder.getConnectionHandle() != null) {
                return CancellableJdbc.unwrap(holder.getConnection()) != holder.getConnection();
            }
            return false;
        }
    }
}
