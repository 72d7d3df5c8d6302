package dev.braid.internal.run;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The resources that belonged to a caller's thread when its call started, such as the data source of a transaction.
 *
 * @param fail fails the call
 * @param outer the resources of an enclosing call, if its source, sequential stage or sink has made this call
 */
public record ThreadResources(Set<?> resources, Consumer<Throwable> fail, @Nullable ThreadResources outer) {

    /** Each probe returns the calling thread's resources. Probes are global, because they must also cover calls that use no policy. */
    public static final List<Supplier<? extends Set<?>>> PROBES = new CopyOnWriteArrayList<>();

    static boolean isAnyKnown() {
        return !PROBES.isEmpty();
    }

    /** Adds the calling thread's resources to {@code outer}. Returns null if there are none at all. */
    static @Nullable ThreadResources capture(@Nullable ThreadResources outer, Consumer<Throwable> fail) {
        Set<Object> own = new HashSet<>();
        PROBES.forEach(probe -> own.addAll(probe.get()));
        return own.isEmpty() ? outer : new ThreadResources(own, fail, outer);
    }
}
