package dev.braid.spring.transaction;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A routing data source, which refuses a task's connection if the task has {@linkplain RoutingCheck lost} its caller's lookup key. */
final class Router {

    static final String LENIENT_FIELD = "lenientFallback";

    private static final Method LOOKUP =
            Objects.requireNonNull(ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineCurrentLookupKey"));

    static {
        ReflectionUtils.makeAccessible(LOOKUP);
    }

    private final AbstractRoutingDataSource source;
    private final TenantKey key;

    /** Whether a key without a target leads to the default target, as opposed to a failure or a target that is created on demand. */
    private final boolean defaultsUnknownKeys;

    Router(AbstractRoutingDataSource source) {
        this.source = source;
        this.key = new TenantKey(() -> ReflectionUtils.invokeMethod(LOOKUP, source));
        this.defaultsUnknownKeys = inherits("determineTargetDataSource") && inherits("getConnection")
                && Boolean.TRUE.equals(new DirectFieldAccessor(source).getPropertyValue(LENIENT_FIELD));
    }

    private boolean inherits(String name) {
        Method method = ReflectionUtils.findMethod(source.getClass(), name);
        return method != null && method.getDeclaringClass() == AbstractRoutingDataSource.class;
    }

    /** Throws if {@code source} would route by a key that the calling task has lost. */
    static void checkConnection(DataSource source) throws SQLException {
        Router router = RoutingCheck.mayHaveLoss() ? RouterRegistry.routerBehind(source) : null;
        while (router != null) {
            if (RoutingCheck.isLost(router.key, router::leadsElsewhere) && !isReadingConnectionDefaults()) {
                throw new SQLException("a connection was refused, because the caller's lookup key for "
                        + ClassUtils.getUserClass(router.source).getName() + " did not reach this task, which would use another"
                        + " database. " + RoutingCheck.remedy());
            }
            router = RouterRegistry.routerBehind(router.targetOf(router.key.steady()));
        }
    }

    AbstractRoutingDataSource source() {
        return source;
    }

    TenantKey key() {
        return key;
    }

    Stream<DataSource> targets() {
        return Stream.concat(targetsByKey().values().stream(), Stream.ofNullable(source.getResolvedDefaultDataSource()));
    }

    private boolean leadsElsewhere(Object callerKey, @Nullable Object taskKey) {
        return !hasKnownTarget(callerKey) || !hasKnownTarget(taskKey) || targetOf(callerKey) != targetOf(taskKey);
    }

    private boolean hasKnownTarget(@Nullable Object lookupKey) {
        return lookupKey == null || defaultsUnknownKeys || targetsByKey().containsKey(lookupKey);
    }

    /** Returns the data source that the router would choose for {@code lookupKey}, if it does not override how it chooses. */
    private @Nullable DataSource targetOf(@Nullable Object lookupKey) {
        DataSource target = lookupKey == null ? null : targetsByKey().get(lookupKey);
        return target == null ? source.getResolvedDefaultDataSource() : target;
    }

    private Map<Object, DataSource> targetsByKey() {
        try {
            return source.getResolvedDataSources();
        } catch (IllegalStateException _) {
            return Map.of(); // a router that creates its targets on demand may never be initialized
        }
    }

    /** Returns whether a lazy proxy is opening the connection from which it learns the default isolation level and auto-commit mode. */
    private static boolean isReadingConnectionDefaults() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame ->
                frame.getClassName().equals(LazyConnectionDataSourceProxy.class.getName())
                        && frame.getMethodName().equals("checkDefaultConnectionProperties")));
    }
}
