package dev.braid.internal.guard;

import dev.braid.internal.run.ForbiddenResources;
import dev.braid.internal.run.ThreadResources;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Refuses the resources of a caller's thread to a form's iterator, and to a pipeline's source, sequential stages and sink. Tasks and
 * parallel stages are not affected.
 */
public final class ResourceGuard implements AutoCloseable {
    private final Supplier<? extends Set<?>> probe;

    private ResourceGuard(Supplier<? extends Set<?>> probe) {
        this.probe = probe;
    }

    /** Until the guard is closed, each call asks {@code probe} for the resources of its caller's thread, on that thread. */
    public static ResourceGuard install(Supplier<? extends Set<?>> probe) {
        ThreadResources.PROBES.add(probe);
        return new ResourceGuard(probe);
    }

    /** Throws {@code refusal} if the calling code must not use {@code resource}. The call then fails too, even if it is caught. */
    public static void check(Object resource, Supplier<? extends RuntimeException> refusal) {
        for (ThreadResources caller = ForbiddenResources.ofCallingCode(); caller != null; caller = caller.outer()) {
            if (caller.resources().contains(resource)) {
                RuntimeException refused = refusal.get();
                caller.fail().accept(refused);
                throw refused;
            }
        }
    }

    @Override
    public void close() {
        ThreadResources.PROBES.remove(probe);
    }
}
