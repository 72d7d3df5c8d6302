package dev.braid.benchmarks.peer;

import java.time.Duration;

/** Reflectively loads the peers that use a preview API. Because of that API, they are compiled in a separate source set. */
public final class Preview {

    /** The name shown in result tables. */
    public static final String TASK_SCOPE = "StructuredTaskScope";

    private Preview() {}

    /** Returns the peer that uses {@code StructuredTaskScope}. */
    public static Peer taskScope() {
        return (Peer) create("TaskScope");
    }

    static Peer timedScope(Duration timeout) {
        return (Peer) create("TimedScope", timeout);
    }

    static DecoratedPeer.Decorator scopeHedge(Duration delay) {
        return (DecoratedPeer.Decorator) create("ScopeHedge", delay);
    }

    /** Calls the only constructor of the named class. */
    private static Object create(String name, Object... arguments) {
        try {
            return Class.forName("dev.braid.benchmarks.preview." + name).getConstructors()[0].newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the source set for preview APIs is not on the class path", e);
        }
    }
}
