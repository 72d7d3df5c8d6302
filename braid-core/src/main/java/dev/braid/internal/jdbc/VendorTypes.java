package dev.braid.internal.jdbc;

import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes of the driver and the pool behind a JDBC object, without a compile-time dependency on those classes. A lookup that
 * fails is slow.
 */
final class VendorTypes {

    private final Wrapper wrapper;

    /** Used to find the driver's classes if the driver is hidden behind a pool from another class loader. */
    private final @Nullable ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();

    VendorTypes(Wrapper wrapper) {
        this.wrapper = wrapper;
    }

    /** Returns the named type if the object wraps an instance of it; otherwise null. */
    @Nullable Class<?> wrapped(String name) {
        return find(name, this::isWrapperFor);
    }

    /** Returns the named type if it can be loaded; otherwise null. */
    @Nullable Class<?> present(String name) {
        return find(name, _ -> true);
    }

    private @Nullable Class<?> find(String name, Predicate<Class<?>> matches) {
        for (ClassLoader loader : Arrays.asList(wrapper.getClass().getClassLoader(), contextLoader)) {
            try {
                Class<?> type = Class.forName(name, false, loader);
                if (matches.test(type)) {
                    return type;
                }
            } catch (ClassNotFoundException | LinkageError e) {
                // this loader cannot load the class, so try the next one
            }
        }
        return null;
    }

    private boolean isWrapperFor(Class<?> type) {
        try {
            return wrapper.isWrapperFor(type);
        } catch (SQLException closed) {
            return false;
        }
    }
}
