package dev.braid.spring.transaction;

import dev.braid.spring.transaction.DataSourceInterceptor.Feature;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates proxies that can replace a data source wherever it is injected or cast. They are Spring AOP proxies, because JMX export, property
 * rebinding and Spring's test support know how to unwrap those.
 */
final class DataSourceProxies {

    private DataSourceProxies() {}

    static boolean isProxy(Object bean) {
        return bean instanceof Advised proxy
                && Stream.of(proxy.getAdvisors()).anyMatch(advisor -> advisor.getAdvice() instanceof DataSourceInterceptor);
    }

    /** Returns a proxy for {@code source}. Throws an {@link AopConfigException} with the reason if it cannot be proxied safely. */
    static Object create(DataSource source, Set<Feature> features) {
        ProxyFactory factory = factoryFor(source.getClass(), features);
        factory.setTarget(source);
        Object proxy = factory.getProxy(loaderFor(source.getClass()));
        HikariPoolMirror.of(source.getClass()).copy(source, proxy);
        if (proxy instanceof Factory subclass) {
            exposeThroughUnwrap(subclass, source);
        }
        return proxy;
    }

    /** Generates the class that {@link #create} uses for this type. */
    static Class<?> createClass(Class<?> type, Set<Feature> features) {
        ProxyFactory factory = factoryFor(type, features);
        factory.setTargetClass(type);
        return factory.getProxyClass(loaderFor(type));
    }

    /**
     * Makes {@code unwrap(DataSource.class)} return the original data source. In Spring Boot 4.0, {@code DataSourceBuilder.derivedFrom}
     * relies on this to find the class to instantiate. Ordinary advice would not work, because a class proxy returns itself whenever advice
     * returns the target.
     */
    private static void exposeThroughUnwrap(Factory proxy, DataSource source) {
        if (proxy.getCallback(0) instanceof MethodInterceptor advice) {
            proxy.setCallback(0, (MethodInterceptor) (self, method, arguments, original) -> {
                Object result = advice.intercept(self, method, arguments, original);
                boolean unwrapping = method.getName().equals("unwrap") && arguments.length == 1 && arguments[0] == DataSource.class;
                return unwrapping && result == self ? source : result;
            });
        }
    }

    /** Returns the type's class loader, or the default loader if the type's loader cannot see Spring, as with a pool from JNDI. */
    private static @Nullable ClassLoader loaderFor(Class<?> type) {
        return ClassUtils.isVisible(Advised.class, type.getClassLoader()) ? type.getClassLoader() : ClassUtils.getDefaultClassLoader();
    }

    private static ProxyFactory factoryFor(Class<?> type, Set<Feature> features) {
        var factory = new ProxyFactory();
        if (isKnownOnlyByInterfaces(type)) {
            factory.setInterfaces(ClassUtils.getAllInterfacesForClass(type));
        } else {
            checkSubclassable(ClassUtils.getUserClass(type));
            factory.setProxyTargetClass(true);
        }
        for (Method method : type.getMethods()) {
            if (features.contains(Feature.CANCELLATION)
                    && DataSourceInterceptor.asConnecting(method) != null
                    && !method.getReturnType().isInterface()) {
                throw new AopConfigException("its method " + method.getName() + " returns the class " + method.getReturnType().getName());
            }
        }
        factory.addAdvice(new DataSourceInterceptor(features, HikariPoolMirror.of(type)));
        return factory;
    }

    /** Returns whether callers can refer to the type only through its interfaces, as with Spring's private embedded database class. */
    private static boolean isKnownOnlyByInterfaces(Class<?> type) {
        return Proxy.isProxyClass(type) || (Modifier.isPrivate(type.getModifiers()) && type.getSuperclass() == Object.class);
    }

    /**
     * Throws if a subclass proxy would not work for this type. A proxy cannot forward final methods or direct field access, so they would
     * read the proxy's own uninitialized fields.
     */
    private static void checkSubclassable(Class<?> type) {
        if (Modifier.isFinal(type.getModifiers())) {
            throw new AopConfigException("its class is final");
        }
        for (Method method : ReflectionUtils.getAllDeclaredMethods(type)) {
            int modifiers = method.getModifiers();
            boolean calledFromOutside = (modifiers & (Modifier.STATIC | Modifier.PRIVATE | Modifier.PROTECTED)) == 0;
            if (Modifier.isFinal(modifiers) && calledFromOutside && method.getDeclaringClass() != Object.class) {
                throw new AopConfigException("its method " + method.getName() + " is final");
            }
        }
        for (Field field : type.getFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                throw new AopConfigException("its field " + field.getName() + " is public");
            }
        }
    }
}
