package dev.braid.internal.wire;

import dev.braid.Propagator;
import dev.braid.internal.context.ReceivedState;
import dev.braid.internal.context.StateCapture;
import dev.braid.internal.run.ContextSnapshot;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that is captured on the caller and propagated to tasks on a member.
 *
 * @param scopedValues the values that were bound
 * @param snapshots the propagators' snapshots, all of which are serializable
 */
public record SentContext(List<SentValue> scopedValues, List<Propagator.Snapshot> snapshots) implements Serializable {

    private static final long serialVersionUID = 1;

    /**
     * A scoped value binding.
     *
     * @param key supplies the {@link ScopedValue} constant. The constant itself cannot be sent, because it is compared by identity
     */
    public record SentValue(Supplier<? extends ScopedValue<?>> key, @Nullable Object value) implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /** Converts this state to a snapshot that local tasks can install. */
    public ContextSnapshot toSnapshot() {
        ScopedValue.Carrier bound = null;
        List<ScopedValue<?>> keys = new ArrayList<>();
        for (SentValue sent : scopedValues) {
            keys.add(sent.key().get());
            bound = bind(bound, keys.getLast(), sent.value());
        }
        return ContextSnapshot.of(ReceivedState.ofPropagators(bound, keys, snapshots));
    }

    /** Like {@link #toSnapshot}, for the state that observers have captured. */
    public ContextSnapshot toSnapshotOfObservers() {
        return ContextSnapshot.of(ReceivedState.ofObservers(snapshots));
    }

    @SuppressWarnings("unchecked") // the caller had bound this value to the same ScopedValue
    private static <V extends @Nullable Object> ScopedValue.Carrier bind(
            ScopedValue.@Nullable Carrier bound, ScopedValue<?> key, V value) {
        return StateCapture.bind(bound, (ScopedValue<V>) key, value);
    }
}
