package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.text.SafeText;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** What the {@linkplain Propagator.Provider providers} want every call to propagate. That depends on the caller's context class loader. */
public final class DefaultPropagation {

    private static final @Nullable ClassLoader OWN_LOADER = Propagator.class.getClassLoader();

    /**
     * Null until a thread has loaded the providers of Braid's own class loader; threads that race may each write it. A lock or a holder
     * class could deadlock, because a provider may initialize a class whose initializer calls Braid on another thread.
     */
    private static volatile @Nullable Propagation loaded;

    private DefaultPropagation() {}

    /**
     * Returns the defaults, and loads them on first use.
     *
     * @throws dev.braid.FanOutException if a provider is broken, because the call would otherwise run without its caller's state
     */
    public static Propagation get() {
        ClassLoader context = ContextClassLoader.current();
        try {
            return context == null || context == OWN_LOADER ? ofOwnLoader() : ApplicationProviders.propagationOf(context);
        } catch (ServiceConfigurationError | RuntimeException e) {
            throw Exceptions.fanOutException("a Propagator.Provider could not be loaded, so nothing was run; repair it, or remove it from"
                    + " META-INF/services: " + SafeText.of(e), e);
        }
    }

    private static Propagation ofOwnLoader() {
        Propagation known = loaded;
        if (known == null) {
            known = Propagation.NONE;
            for (Propagator.Provider provider : ownProviders()) {
                known = known.and(Propagation.of(provider.scopedValues(), provider.propagators()));
            }
            loaded = known;
        }
        return known;
    }

    /**
     * Returns the providers of Braid's own class loader. Without a class path, only modules can declare providers. A search by class loader
     * would still open every module's JAR, which slows startup and leaves descriptors that child processes may inherit.
     */
    static ServiceLoader<Propagator.Provider> ownProviders() {
        return ModuleLayer.boot().equals(Propagator.class.getModule().getLayer()) && System.getProperty("java.class.path", "").isEmpty()
                ? ServiceLoader.load(ModuleLayer.boot(), Propagator.Provider.class)
                : ServiceLoader.load(Propagator.Provider.class, OWN_LOADER);
    }
}
