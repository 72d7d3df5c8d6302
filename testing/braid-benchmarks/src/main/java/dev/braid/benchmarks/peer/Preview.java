package dev.braid.benchmarks.peer;

/** Reflectively loads the peer that uses a preview API. Because of that API, the peer is compiled in a separate source set. */
public final class Preview {

    /** The name shown in result tables. */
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
