package dev.braid.internal.context;

import java.lang.invoke.MethodHandles;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives Braid's packages access to a non-public member of a public class. The class provides the member in its static initializer. */
public final class InternalAccess<V> {

    private final Class<?> provider;

    /** Written once, by the provider's static initializer; null until then. */
    private volatile @Nullable V value;

    public InternalAccess(Class<?> provider) {
        this.provider = provider;
    }

    public void provide(V hidden) {
        value = hidden;
    }

    public V get() {
        V known = value;
        return known == null ? initialize() : known;
    }

    private V initialize() {
        try {
            MethodHandles.lookup().ensureInitialized(provider);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e); // providers are public
        }
        return Objects.requireNonNull(value);
    }
}
