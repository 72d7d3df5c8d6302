package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.internal.text.SafeText;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** What the {@linkplain Propagator.Provider providers} want every call to propagate. */
public final class DefaultPropagation {

    /**
     * Null until a thread has loaded the providers; threads that race may each write it. A lock or a holder class could deadlock, because
     * a provider may initialize a class whose initializer calls Braid on another thread.
     */
    private static volatile @Nullable Propagation loaded;

    private DefaultPropagation() {}

    /**
     * Returns the defaults, and loads them on first use.
     *
     * @throws dev.braid.FanOutException if a provider is broken, because the call would otherwise run without its caller's state
     */
    public static Propagation get() {
        Propagation known = loaded;
        if (known == null) {
            loaded = known = load();
        }
        return known;
    }

    private static Propagation load() {
        Propagation all = Propagation.NONE;
        try {
            for (Propagator.Provider provider : providers()) {
                all = all.and(Propagation.of(provider.scopedValues(), provider.propagators()));
            }
        } catch (ServiceConfigurationError | RuntimeException e) {
            throw Exceptions.fanOutException("a Propagator.Provider could not be loaded, so nothing was run; repair it, or remove it from"
                    + " META-INF/services: " + SafeText.of(e), e);
        }
        return all;
    }

    /**
     * Uses Braid's class loader, because the context class loader would depend on which thread happens to call first. Without a class path,
     * only modules can declare providers. A search by class loader would still open every module's JAR, which slows startup and leaves
     * descriptors that child processes may inherit.
     */
    private static ServiceLoader<Propagator.Provider> providers() {
        return ModuleLayer.boot().equals(Propagator.class.getModule().getLayer()) && System.getProperty("java.class.path", "").isEmpty()
                ? ServiceLoader.load(ModuleLayer.boot(), Propagator.Provider.class)
                : ServiceLoader.load(Propagator.Provider.class, Propagator.class.getClassLoader());
    }
}
