package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.internal.context.CapturedState.Capture;
import dev.braid.internal.propagation.CopyingPropagator;
import dev.braid.internal.propagation.PropagationCheck;
import dev.braid.internal.text.SafeText;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a call propagates, and captures it on the calling thread. Scoped values must be listed, because the JDK cannot enumerate
 * them. Each propagator is captured once, and they are applied in this order:
 *
 * <ol>
 * <li>the {@linkplain ContextPropagators context's},
 * <li>the {@linkplain DefaultPropagation providers'},
 * <li>the {@linkplain InheritedPropagation enclosing calls'},
 * <li>the policy's own,
 * <li>the {@linkplain PropagationCheck checks}.
 * </ol>
 *
 * <p>An inherited handwritten propagator may select a role or a replica that the calling task has since changed. The copies before it are
 * therefore set again after it. Merely moving them would break a propagator that reads the copied state.
 */
public enum StateCapture {

    /** For tasks that finish before the calling thread's work does. */
    ATTACHED,

    /** For tasks that may outlast the calling thread's work. */
    DETACHED;

    /**
     * Captures the state for a call whose policy names {@code own}.
     *
     * @param label the name of the run, for messages
     * @throws dev.braid.FanOutException if a propagator throws
     */
    public CapturedState capture(String label, Propagation own, ContextPropagators ofContext) {
        Propagation defaults = DefaultPropagation.get();
        InheritedPropagation outer = InheritedPropagation.currentIfInUse();
        Propagation named = outer.declared().and(own);
        Propagation enclosing = defaults.and(outer.applied());
        Propagation all = enclosing.and(named);
        if (all == Propagation.NONE && ofContext == ContextPropagators.NONE) {
            return CapturedState.NONE;
        }
        List<Capture> parts = new ArrayList<>();
        for (Propagator propagator : ofContext.list()) {
            add(parts, label, propagator);
        }
        boolean inheritsHandwritten = false;
        for (Propagator propagator : all.propagators()) {
            boolean isHandwritten = Propagation.isHandwritten(propagator);
            if (enclosing.includes(propagator) && !(isHandwritten && named.includes(propagator)) && isRegular(propagator, ofContext)) {
                add(parts, label, propagator);
                inheritsHandwritten |= isHandwritten && outer.applied().includes(propagator);
            }
        }
        if (inheritsHandwritten) {
            parts.addAll(parts.stream().filter(part -> part.source() instanceof CopyingPropagator).toList());
        }
        for (Propagator propagator : named.propagators()) {
            if ((Propagation.isHandwritten(propagator) || !enclosing.includes(propagator)) && isRegular(propagator, ofContext)) {
                add(parts, label, propagator);
            }
        }
        for (Propagator propagator : all.propagators()) {
            if (propagator instanceof PropagationCheck) {
                add(parts, label, propagator);
            }
        }
        return stateOf(bindAll(all.scopedValues()), parts, outer.applied().and(named.inheritable()));
    }

    private static boolean isRegular(Propagator propagator, ContextPropagators ofContext) {
        return !(propagator instanceof PropagationCheck) && Propagation.indexIn(ofContext.list(), propagator) < 0;
    }

    /** Captures the same thread-bound state as {@code earlier} again. The scoped values cannot have changed. */
    public CapturedState recapture(String label, CapturedState earlier) {
        List<Capture> parts = new ArrayList<>();
        for (Capture part : earlier.parts()) {
            add(parts, label, part.source());
        }
        return new CapturedState(earlier.bound(), parts);
    }

    /**
     * Captures the snapshots to send to cluster members. Omits the context's propagators, and inherited ones whose snapshots are not
     * serializable, because the caller did not choose them for a remote call and cannot remove them.
     */
    public static List<Capture> forCluster(String label, Propagation own) {
        Propagation chosen = DefaultPropagation.get().and(own);
        return DETACHED.capture(label, own, ContextPropagators.NONE).parts().stream()
                .filter(part -> !(part.source() instanceof PropagationCheck) && part.snapshot() != Propagator.Snapshot.NOTHING)
                .filter(part -> part.snapshot() instanceof Serializable || chosen.includes(part.source()))
                .toList();
    }

    /**
     * Returns the state that a cluster member has received. Nested calls capture Braid's own copies anew. A handwritten propagator is not
     * sent, so they apply its snapshot again.
     */
    public static CapturedState received(
            ScopedValue.@Nullable Carrier bound, List<ScopedValue<?>> scopedValues, List<Propagator.Snapshot> snapshots) {
        List<Capture> parts = new ArrayList<>();
        Propagation sent = Propagation.of(scopedValues, List.of());
        for (Propagator.Snapshot snapshot : snapshots) {
            Propagator source = snapshot instanceof CopyingPropagator.ReceivedCopy copy ? copy.propagator() : new SentSnapshot(snapshot);
            parts.add(new Capture(source, snapshot));
            sent = sent.with(source);
        }
        return stateOf(bound, parts, sent.inheritable());
    }

    /** Returns the state that a cluster member has received from observers. It is not inherited. */
    public static CapturedState receivedFromObservers(List<Propagator.Snapshot> snapshots) {
        return new CapturedState(null, snapshots.stream().map(snapshot -> new Capture(new SentSnapshot(snapshot), snapshot)).toList());
    }

    private record SentSnapshot(Propagator.Snapshot capture) implements Propagator {

        @Override
        public String toString() {
            return SafeText.of(capture);
        }
    }

    /**
     * Captures the state for an {@code onCancel} action. The action may run on any thread that cancels, so only copies are safe. A
     * propagator's failure is logged, because cleanup must be registered regardless.
     */
    static CapturedState forCancelAction() {
        if (DefaultPropagation.get() == Propagation.NONE && !Propagation.isInUse()) {
            return CapturedState.NONE;
        }
        Propagation copies = InheritedPropagation.effective(Propagation.NONE).copies();
        List<Capture> parts = new ArrayList<>();
        for (Propagator propagator : copies.propagators()) {
            try {
                DETACHED.add(parts, "onCancel", propagator);
            } catch (RuntimeException e) {
                CapturedState.logCleanupFailure(e);
            }
        }
        // Always replace what is inherited, or the action's nested calls would act in the role of the cancelling task.
        var inherited = new InheritedPropagation(copies.inheritable(), Propagation.NONE, List.of());
        return new CapturedState(bind(bindAll(copies.scopedValues()), InheritedPropagation.CURRENT, inherited), parts);
    }

    private void add(List<Capture> parts, String label, Propagator propagator) {
        Propagator.Snapshot snapshot;
        try {
            snapshot = this == ATTACHED ? propagator.capture() : propagator.captureDetached();
            Objects.requireNonNull(snapshot, "capture() returned null");
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    label + ": propagator " + SafeText.of(propagator) + " could not capture the caller's values; nothing was run: "
                            + SafeText.of(e),
                    e);
        }
        parts.add(new Capture(propagator, snapshot));
    }

    private static CapturedState stateOf(ScopedValue.@Nullable Carrier bound, List<Capture> parts, Propagation inheritable) {
        List<Propagator> handwritten = new ArrayList<>(0);
        for (Capture part : parts) {
            if (Propagation.isHandwritten(part.source())) {
                handwritten.add(part.source());
            }
        }
        if (inheritable == Propagation.NONE && handwritten.isEmpty()) {
            return bound == null && parts.isEmpty() ? CapturedState.NONE : new CapturedState(bound, parts);
        }
        var inherited = new InheritedPropagation(inheritable, Propagation.NONE, handwritten);
        return new CapturedState(bind(bound, InheritedPropagation.CURRENT, inherited), parts);
    }

    private static ScopedValue.@Nullable Carrier bindAll(List<ScopedValue<?>> values) {
        ScopedValue.Carrier bound = null;
        for (ScopedValue<?> value : values) {
            bound = value.isBound() ? bindCurrent(bound, value) : bound;
        }
        return bound;
    }

    private static <V extends @Nullable Object> ScopedValue.Carrier bindCurrent(ScopedValue.@Nullable Carrier bound, ScopedValue<V> key) {
        return bind(bound, key, key.get());
    }

    /** Adds a binding to {@code bound}, which is null if there is none yet. */
    public static <V extends @Nullable Object> ScopedValue.Carrier bind(ScopedValue.@Nullable Carrier bound, ScopedValue<V> key, V value) {
        return bound == null ? ScopedValue.where(key, value) : bound.where(key, value);
    }
}
