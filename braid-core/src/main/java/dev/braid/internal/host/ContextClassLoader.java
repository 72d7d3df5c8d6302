package dev.braid.internal.host;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs user code on Braid's threads with the original thread's context class loader, which frameworks use to find classes. */
public final class ContextClassLoader {

    private ContextClassLoader() {}

    /** Returns the context class loader of the calling thread. */
    public static @Nullable ClassLoader current() {
        return Thread.currentThread().getContextClassLoader();
    }

    /** Runs {@code action} on the calling thread with {@code loader} as the context class loader, then restores the previous loader. */
    public static void run(@Nullable ClassLoader loader, Runnable action) {
        ContextClassLoader.<@Nullable Object>call(loader, () -> {
            action.run();
            return null;
        });
    }

    /** Like {@link #run}, but returns the action's result. */
    public static <V extends @Nullable Object> V call(@Nullable ClassLoader loader, Supplier<V> action) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        set(thread, loader);
        try {
            return action.get();
        } finally {
            set(thread, before); // always restore the loader, because the action itself may have set a different loader
        }
    }

    /** Sets the context class loader of {@code thread} to {@code loader}, unless the thread already has that loader. */
    public static void set(Thread thread, @Nullable ClassLoader loader) {
        if (thread.getContextClassLoader() != loader) {
            thread.setContextClassLoader(loader);
        }
    }
}
