package dev.braid.internal.context;

import dev.braid.Propagator;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The providers that apply under a context class loader other than Braid's own, as with Spring Boot DevTools or a servlet container.
 *
 * <p>Propagators refer to their class loader, so a map that held them would keep a discarded application alive, even with weak keys.
 * Instead, each provider's class holds its own propagators, and this class holds everything weakly. Nothing is locked while a provider
 * runs, for the reason that {@link DefaultPropagation} gives.
 */
final class ApplicationProviders {

    private static final Map<ClassLoader, ApplicationProviders> BY_LOADER = Collections.synchronizedMap(new WeakHashMap<>());

    private static final ClassValue<AtomicReference<@Nullable Propagation>> BY_PROVIDER = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Propagation> computeValue(Class<?> provider) {
            return new AtomicReference<>();
        }
    };

    /** The instance that was used last, which saves most calls the map's lock. Any thread may write it. */
    private static volatile @Nullable ApplicationProviders latest;

    private final WeakReference<ClassLoader> loader;
    private final List<WeakReference<Propagation>> ofProviders;

    /** Caches the sum of {@link #ofProviders} until a garbage collection clears it. Any thread may write it. */
    private volatile WeakReference<@Nullable Propagation> combined = new WeakReference<>(null);

    private ApplicationProviders(ClassLoader loader, List<Propagation> ofProviders) {
        this.loader = new WeakReference<>(loader);
        this.ofProviders = ofProviders.stream().map(WeakReference::new).toList();
    }

    static Propagation propagationOf(ClassLoader loader) {
        ApplicationProviders known = latest;
        if (known == null || !known.loader.refersTo(loader)) {
            latest = known = BY_LOADER.get(loader);
        }
        Propagation all = known == null ? null : known.combine();
        if (all != null) {
            return all;
        }
        List<Propagation> found = find(loader).stream().map(ServiceLoader.Provider::get).map(ApplicationProviders::ofProvider).toList();
        latest = known = new ApplicationProviders(loader, found);
        BY_LOADER.put(loader, known);
        return found.stream().reduce(Propagation.NONE, Propagation::and);
    }

    /** Returns null if a provider's class was unloaded before this loader, which can happen if the loader only delegates. */
    private @Nullable Propagation combine() {
        Propagation all = combined.get();
        if (all == null) {
            all = Propagation.NONE;
            for (WeakReference<Propagation> reference : ofProviders) {
                Propagation next = reference.get();
                if (next == null) {
                    return null;
                }
                all = all.and(next);
            }
            combined = new WeakReference<>(all);
        }
        return all;
    }

    /** Where both loaders have a provider of the same name, Braid's own loader has a stale copy, which must not even be initialized. */
    private static List<ServiceLoader.Provider<Propagator.Provider>> find(ClassLoader loader) {
        List<ServiceLoader.Provider<Propagator.Provider>> visible =
                seesThisBraid(loader) ? ServiceLoader.load(Propagator.Provider.class, loader).stream().toList() : List.of();
        List<ServiceLoader.Provider<Propagator.Provider>> all = new ArrayList<>();
        DefaultPropagation.ownProviders().stream()
                .filter(own -> visible.stream().noneMatch(other -> other.type().getName().equals(own.type().getName())))
                .forEach(all::add);
        all.addAll(visible);
        return all;
    }

    /** A loader that has no Braid, or another copy of it, has no providers for this one. */
    private static boolean seesThisBraid(ClassLoader loader) {
        try {
            return Class.forName(Propagator.Provider.class.getName(), false, loader) == Propagator.Provider.class;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }

    private static Propagation ofProvider(Propagator.Provider provider) {
        AtomicReference<@Nullable Propagation> known = BY_PROVIDER.get(provider.getClass());
        if (known.get() == null) {
            known.compareAndSet(null, Propagation.of(provider.scopedValues(), provider.propagators()));
        }
        return Objects.requireNonNull(known.get());
    }
}
