package dev.braid.internal.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Creates proxies that implement the public interfaces of their delegate, so that a cast to a driver's interface keeps working. */
final class ProxyFactory {

    /** The wrapped JDBC interfaces, with subtypes first. */
    private static final List<Class<?>> STANDARD = List.of(
            CallableStatement.class, PreparedStatement.class, Statement.class, ResultSet.class, Connection.class, DatabaseMetaData.class,
            DataSource.class, ConnectionBuilder.class);

    /**
     * The interfaces to implement for each delegate class. The cached values are plain arrays rather than Braid objects, so that a driver
     * in a parent class loader does not keep Braid's loader alive.
     */
    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            Class<?>[] all = interfacesOf(type).filter(ProxyFactory::isImplementable).distinct().toArray(Class<?>[]::new);
            try {
                Object _ = Proxy.newProxyInstance(type.getClassLoader(), all, (_, _, _) -> null);
                return all;
            } catch (RuntimeException | LinkageError e) { // proxy creation can fail in OSGi or a native image, for example
                return STANDARD.stream().filter(standard -> standard.isAssignableFrom(type)).limit(1).toArray(Class<?>[]::new);
            }
        }
    };

    private ProxyFactory() {}

    static Object newProxy(Object delegate, InvocationHandler handler) {
        return Proxy.newProxyInstance(delegate.getClass().getClassLoader(), INTERFACES.get(delegate.getClass()), handler);
    }

    private static Stream<Class<?>> interfacesOf(Class<?> type) {
        Stream<Class<?>> supertypes = Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
        return Stream.concat(Stream.<Class<?>>of(type).filter(Class::isInterface), supertypes.flatMap(ProxyFactory::interfacesOf));
    }

    private static boolean isImplementable(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && !type.isSealed() && type.getModule().isExported(type.getPackageName());
    }
}
