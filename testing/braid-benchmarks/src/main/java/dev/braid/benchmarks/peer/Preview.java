package dev.braid.benchmarks.peer;

/** Loads the peer that uses a preview API, and so has a source set of its own. */
public final class Preview {

    /** The name in all tables. */
    public static final String TASK_SCOPE = "StructuredTaskScope";

    private Preview() {}

    /** Returns the peer that uses {@code StructuredTaskScope}. */
    public static Peer taskScope() {
        try {
            return Class.forName("dev.braid.benchmarks.preview.TaskScope")
                    .asSubclass(Peer.class)
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the source set for preview APIs is not on the class path", e);
        }
    }
}
