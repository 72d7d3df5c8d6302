package dev.braid.micrometer;

import dev.braid.internal.propagation.CopyingPropagator;
import dev.braid.micrometer.internal.RegistryPropagator;
import io.micrometer.context.ContextSnapshotFactory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Propagates the caller's thread-locals to tasks using Micrometer Context Propagation. This covers every thread-local that has a
 * {@link io.micrometer.context.ThreadLocalAccessor}, such as the current observation.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withPropagator(new ContextSnapshotPropagator());
 * }</pre>
 *
 * <p>Values also propagate to {@linkplain dev.braid.FanOut#on remote tasks}, where the member's own accessors restore them. In that case
 * the values must be serializable, except for the current observation, which is not sent.
 *
 * @see <a href="https://docs.micrometer.io/context-propagation/reference/">Context Propagation</a>
 */
@SuppressWarnings("exports") // users need only the public supertype, Propagator
public final class ContextSnapshotPropagator implements CopyingPropagator {

    /** Null for the global registry, whose thread-locals are faster to set without Micrometer's snapshot. */
    private final @Nullable ContextSnapshotFactory snapshots;

    /** Creates a propagator for all accessors in the global registry. Thread-locals that are unset in the caller are cleared in tasks. */
    public ContextSnapshotPropagator() {
        this.snapshots = null;
    }

    /**
     * Creates a propagator for the thread-locals that {@code snapshots} captures. Build the factory with {@code clearMissing(true)}.
     * Otherwise, if a thread-local is unset in the caller, a task may see a value left behind by another task.
     */
    public ContextSnapshotPropagator(ContextSnapshotFactory snapshots) {
        this.snapshots = Objects.requireNonNull(snapshots, "snapshots");
    }

    @Override
    public Snapshot capture() {
        return snapshots == null ? RegistryPropagator.ALL.capture() : new CapturedThreadLocals(snapshots.captureAll());
    }

    /**
     * Returns what this propagator copies.
     *
     * @hidden
     */
    @Override
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag @hidden
    public Object subject() {
        return snapshots == null ? RegistryPropagator.ALL.subject() : snapshots;
    }

    @Override
    public String toString() {
        return "Micrometer's context propagation";
    }
}
