package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.internal.context.CapturedState.Capture;
import dev.braid.internal.propagation.CopyingPropagator;
import dev.braid.internal.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rebuilds a caller's state from the snapshots that a cluster member has received. */
public final class ReceivedState {

    private ReceivedState() {}

    /**
     * Returns the state from the caller's propagators. Nested calls capture Braid's own copies anew. A handwritten propagator is not sent,
     * so they apply its snapshot again.
     */
    public static CapturedState ofPropagators(
            ScopedValue.@Nullable Carrier bound, List<ScopedValue<?>> scopedValues, List<Propagator.Snapshot> snapshots) {
        List<Capture> parts = new ArrayList<>();
        Propagation sent = Propagation.of(scopedValues, List.of());
        for (Propagator.Snapshot snapshot : snapshots) {
            Propagator source = snapshot instanceof CopyingPropagator.ReceivedCopy copy ? copy.propagator() : new SentSnapshot(snapshot);
            parts.add(new Capture(source, snapshot));
            sent = sent.with(source);
        }
        return StateCapture.stateOf(bound, parts, sent.inheritable());
    }

    /** Returns the state from the caller's observers. It is not inherited. */
    public static CapturedState ofObservers(List<Propagator.Snapshot> snapshots) {
        return new CapturedState(null, snapshots.stream().map(snapshot -> new Capture(new SentSnapshot(snapshot), snapshot)).toList());
    }

    private record SentSnapshot(Propagator.Snapshot capture) implements Propagator {

        @Override
        public String toString() {
            return SafeText.of(capture);
        }
    }
}
