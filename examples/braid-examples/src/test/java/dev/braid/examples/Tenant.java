package dev.braid.examples;

import dev.braid.TaskCallable;

/** A thread-local tenant that silently falls back to a default, as a routing data source does. {@link TenantPropagation} propagates it. */
public final class Tenant {

    static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "default");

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
