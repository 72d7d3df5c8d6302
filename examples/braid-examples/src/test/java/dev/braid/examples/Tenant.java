package dev.braid.examples;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskCallable;

/** A thread-local tenant that silently falls back to a default, as a routing data source does. */
public final class Tenant {

    private static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "default");

    public static final Propagator PROPAGATOR = Propagator.of(CURRENT);

    /** A base policy that propagates the tenant. */
    public static final FanOut BASE = FanOut.unlimited().withPropagator(PROPAGATOR);

    private Tenant() {}

    public static String current() {
        return CURRENT.get();
    }

    public static <R, X extends Exception> R callAs(String tenant, TaskCallable<R, X> block) throws X, InterruptedException {
        CURRENT.set(tenant);
        try {
            return block.call();
        } finally {
            CURRENT.remove();
        }
    }
}
