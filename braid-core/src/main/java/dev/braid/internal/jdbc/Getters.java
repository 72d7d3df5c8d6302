package dev.braid.internal.jdbc;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Calls a driver's methods by name, fast enough to do so for every statement. */
final class Getters {

    /** The values are JDK objects, so that a driver in a parent class loader does not keep Braid's loader alive. */
    private static final ClassValue<Map<String, Method>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private Getters() {}

    /** Calls a chain of getters through their declared types, because the implementations may be in packages that are not exported. */
    static Object get(Object start, String... names) throws ReflectiveOperationException {
        Object value = start;
        Class<?> type = start.getClass();
        for (String name : names) {
            Method getter = METHODS.get(type).get(name);
            if (getter == null) {
                getter = type.getMethod(name);
                METHODS.get(type).put(name, getter);
            }
            value = getter.invoke(value);
            type = getter.getReturnType();
        }
        return value;
    }
}
