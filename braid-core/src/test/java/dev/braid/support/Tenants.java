package dev.braid.support;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskCallable;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A tenant in a thread-local and a user in a scoped value, and a record of what each piece of user code saw. */
public final class Tenants {

    public final ThreadLocal<String> tenant = new ThreadLocal<>();
    public final ScopedValue<String> user = ScopedValue.newInstance();

    /** Copies both values. */
    public final FanOut copying = FanOut.limit(4).withPropagator(Propagator.of(tenant)).withScopedValues(user);

    private final Map<String, Set<String>> seen = new ConcurrentHashMap<>();

    public Tenants() {}

    /** Calls {@code block} as {@code acme/ada}. */
    public <R> R asAcme(TaskCallable<R, Exception> block) throws Exception {
        tenant.set("acme");
        try {
            return ScopedValue.where(user, "ada").call(block::call);
        } finally {
            tenant.remove();
        }
    }

    /** Returns a handwritten propagator that selects {@code name}, whatever the caller's tenant is. */
    public Propagator selecting(String name) {
        return () -> () -> {
            String before = tenant.get();
            tenant.set(name);
            return () -> tenant.set(before);
        };
    }

    /** Returns a handwritten copy that restores by clearing, as many do. */
    public Propagator clearing() {
        return () -> {
            String captured = tenant.get();
            return () -> {
                tenant.set(captured);
                return tenant::remove;
            };
        };
    }

    public String current() {
        return tenant.get() + "/" + user.orElse("nobody");
    }

    /** Records the current values under {@code place}, and returns {@code value}. */
    public <T> T see(String place, T value) {
        seen.computeIfAbsent(place, _ -> ConcurrentHashMap.newKeySet()).add(current());
        return value;
    }

    public Map<String, Set<String>> seen() {
        return seen;
    }

    public Set<String> seenAt(String place) {
        return seen.getOrDefault(place, Set.of());
    }
}
