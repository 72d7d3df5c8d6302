package dev.braid.spring.transaction;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Finds the routing data sources behind one application's proxied beans, and lists them for {@link RoutingCheck} until it closes. */
final class RouterRegistry {

    /** The routers of all applications in the JVM, because a plain policy does not know which application its caller belongs to. */
    private static final List<Router> ALL = new CopyOnWriteArrayList<>();

    /** The routers of each bean's latest instance. Guarded by {@code this}. */
    private final Map<String, List<Router>> byBean = new HashMap<>();

    /** Adds the routers that {@code bean} is or leads to. The bean must be initialized, and must not be the starter's proxy. */
    void add(String name, DataSource bean) {
        List<Router> found = new ArrayList<>();
        collect(bean, found);
        synchronized (this) {
            forget(byBean.getOrDefault(name, List.of()));
            byBean.remove(name);
            if (!found.isEmpty()) {
                byBean.put(name, found);
                ALL.addAll(found);
                found.forEach(router -> TenantKey.CHECKED.add(router.key()));
            }
        }
    }

    synchronized void clear() {
        byBean.values().forEach(RouterRegistry::forget);
        byBean.clear();
    }

    private static void forget(List<Router> routers) {
        ALL.removeAll(routers);
        routers.forEach(router -> TenantKey.CHECKED.remove(router.key()));
    }

    private static void collect(DataSource source, List<Router> found) {
        AbstractRoutingDataSource routing = routingBehind(source);
        if (routing == null || found.stream().anyMatch(router -> router.source() == routing)) {
            return;
        }
        var router = new Router(routing);
        found.add(router);
        proxyTargetIfLazy(source);
        router.targets().forEach(target -> collect(target, found));
    }

    /**
     * Moves the check behind a lazy proxy. Such a proxy routes at a connection's first statement, so a task may still select a key after it
     * has obtained the connection.
     */
    private static void proxyTargetIfLazy(DataSource source) {
        DataSource target = source instanceof DelegatingDataSource delegating ? delegating.getTargetDataSource() : null;
        if (target == null) {
            return;
        }
        if (!(source instanceof LazyConnectionDataSourceProxy lazy)) {
            proxyTargetIfLazy(target);
            return;
        }
        try {
            lazy.setTargetDataSource((DataSource) DataSourceProxies.create(target, Set.of()));
        } catch (RuntimeException | LinkageError _) {
            // The target cannot be proxied, so the key is checked when the lazy connection is obtained.
        }
    }

    /** Returns the listed router that {@code source} is or delegates to; null if there is none, or if another proxy checks it. */
    static @Nullable Router routerBehind(@Nullable DataSource source) {
        AbstractRoutingDataSource routing = routingBehind(source);
        return ALL.stream().filter(router -> router.source() == routing).findFirst().orElse(null);
    }

    private static @Nullable AbstractRoutingDataSource routingBehind(@Nullable DataSource source) {
        if (source == null || source instanceof ScopedObject || DataSourceProxies.isProxy(source)) {
            return null;
        }
        return switch (source) {
            case AbstractRoutingDataSource routing -> routing;
            case DelegatingDataSource delegating -> routingBehind(delegating.getTargetDataSource());
            default -> routingBehind(unwrap(source));
        };
    }

    /** Looks behind a decorator, such as a query logger or {@code CancellableJdbc.wrap}. */
    private static @Nullable AbstractRoutingDataSource unwrap(DataSource source) {
        try {
            return source.isWrapperFor(AbstractRoutingDataSource.class) ? source.unwrap(AbstractRoutingDataSource.class) : null;
        } catch (SQLException | RuntimeException _) {
            return null; // not every data source implements these methods
        }
    }
}
