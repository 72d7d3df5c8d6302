package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.internal.context.CapturedState.Capture;
import dev.braid.internal.propagation.CopyingPropagator;
import dev.braid.internal.propagation.PropagationCheck;
import dev.braid.internal.text.SafeText;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
 *
 * <p>The checks are also applied between a copy and a handwritten propagator, because that propagator may replace the copied value.
 *
 * <p>The methods throw {@link dev.braid.FanOutException} if a propagator fails. {@code label} is the name of the run, for that message.
 */
public final class StateCapture {

    /** Whether the tasks finish before the calling thread's work does, or may outlast it. */
    private enum Lifetime { ATTACHED, DETACHED }

    private final String label;
    private final Lifetime lifetime;

    /** The snapshots that the enclosing pipeline has taken; see {@link #canRepeat}. */
    private final CapturedState ofPipeline;

    private final List<Capture> parts = new ArrayList<>();

    private StateCapture(String label, Lifetime lifetime, CapturedState ofPipeline) {
        this.label = label;
        this.lifetime = lifetime;
        this.ofPipeline = ofPipeline;
    }

    /** Captures the state for a call whose policy names {@code own}. */
    public static CapturedState forCall(String label, Propagation own, ContextPropagators ofContext) {
        return forInnerPipeline(label, own, ofContext, CapturedState.NONE);
    }

    /** Captures the state for the sources and sequential stages of an inner pipeline. */
    public static CapturedState forInnerPipeline(String label, Propagation own, ContextPropagators ofContext, CapturedState ofPipeline) {
        InheritedPropagation outer = InheritedPropagation.currentIfInUse();
        return isEmpty(own, ofContext, outer)
                ? CapturedState.NONE
                : new StateCapture(label, Lifetime.ATTACHED, ofPipeline).capture(own, ofContext, outer);
    }

    /**
     * Captures the state for a task that is submitted to an executor. The task inherits a handwritten propagator only if the executor was
     * created under it too. A shared executor would otherwise run one request's {@code thenApplyAsync} in the role of whichever task
     * completed the future.
     *
     * @param ofCreator what the code that created the executor propagated
     */
    public static CapturedState forSubmission(String label, Propagation own, ContextPropagators ofContext, Propagation ofCreator) {
        InheritedPropagation outer = InheritedPropagation.currentIfInUse();
        if (isEmpty(own, ofContext, outer)) {
            return CapturedState.NONE;
        }
        return new StateCapture(label, Lifetime.DETACHED, CapturedState.NONE).capture(own, ofContext, outer.withHandwrittenOf(ofCreator));
    }

    /**
     * Captures the snapshots to send to cluster members. Omits the context's propagators, and inherited ones whose snapshots are not
     * serializable, because the caller did not choose them for a remote call and cannot remove them.
     */
    public static List<Capture> forCluster(String label, Propagation own) {
        Propagation chosen = DefaultPropagation.get().and(own);
        return new StateCapture(label, Lifetime.DETACHED, CapturedState.NONE)
                .capture(own, ContextPropagators.NONE, InheritedPropagation.currentIfInUse())
                .parts()
                .stream()
                .filter(part -> !(part.source() instanceof PropagationCheck) && part.snapshot() != Propagator.Snapshot.NOTHING)
                .filter(part -> part.snapshot() instanceof Serializable || chosen.includes(part.source()))
                .toList();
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
        var capture = new StateCapture("onCancel", Lifetime.DETACHED, CapturedState.NONE);
        for (Propagator propagator : copies.propagators()) {
            try {
                capture.parts.add(capture.partOf(propagator));
            } catch (RuntimeException e) {
                CapturedState.logCleanupFailure(e);
            }
        }
        // Always replace what is inherited, or the action's nested calls would act in the role of the cancelling task.
        var inherited = new InheritedPropagation(copies.inheritable(), Propagation.NONE, Set.of());
        return new CapturedState(bind(bindAll(copies.scopedValues()), InheritedPropagation.CURRENT, inherited), capture.parts);
    }

    /** Captures the values of a pipeline's {@code state} again, after a stage's function may have changed them. Apply them after it. */
    public static CapturedState forChanges(String label, CapturedState state) {
        if (state == CapturedState.NONE) {
            return state;
        }
        var capture = new StateCapture(label, Lifetime.ATTACHED, CapturedState.NONE);
        for (Capture part : state.parts()) {
            if (canRepeat(part.source())) {
                capture.parts.add(capture.partOf(part.source()));
            }
        }
        return new CapturedState(null, capture.parts);
    }

    /**
     * Returns whether a pipeline may capture with {@code propagator} again on its own threads. A policy's handwritten propagator may read
     * something that only the caller has, such as a request, and set something else. It would then erase what it has set.
     */
    private static boolean canRepeat(Propagator propagator) {
        return propagator instanceof CopyingPropagator || DefaultPropagation.get().includes(propagator);
    }

    private static boolean isEmpty(Propagation own, ContextPropagators ofContext, InheritedPropagation outer) {
        return DefaultPropagation.get() == Propagation.NONE
                && own == Propagation.NONE
                && ofContext == ContextPropagators.NONE
                && outer == InheritedPropagation.NONE;
    }

    private CapturedState capture(Propagation own, ContextPropagators ofContext, InheritedPropagation outer) {
        Propagation named = outer.declared().and(own);
        Propagation all = Propagation.of(List.of(), ofContext.list()).and(DefaultPropagation.get()).and(outer.applied()).and(named);
        Propagator lastRole = lastHandwritten(outer.applied(), named);
        List<Capture> checks = new ArrayList<>(0);
        for (Propagator propagator : all.propagators()) {
            if (propagator instanceof PropagationCheck) {
                checks.add(partOf(propagator));
            }
        }
        for (Propagator propagator : all.propagators()) {
            if (Propagation.isHandwritten(propagator) && !parts.isEmpty() && parts.getLast().source() instanceof CopyingPropagator) {
                parts.addAll(checks);
            }
            if (!(propagator instanceof PropagationCheck)) {
                Capture part = partOf(propagator);
                boolean isOnlyInherited = outer.hasApplied(propagator) && !named.includes(propagator);
                parts.add(isOnlyInherited && lifetime == Lifetime.ATTACHED ? forOtherThreads(part) : part);
            }
            if (propagator.equals(lastRole)) {
                parts.addAll(parts.stream().filter(part -> part.source() instanceof CopyingPropagator).toList());
            }
        }
        parts.addAll(checks);
        return stateOf(bindAll(all.scopedValues()), parts, outer.applied().and(named.inheritable()));
    }

    /** Returns the last handwritten propagator that is only inherited, or null if there is none. */
    private static @Nullable Propagator lastHandwritten(Propagation inherited, Propagation named) {
        for (int i = inherited.propagators().size() - 1; i >= 0; i--) {
            Propagator propagator = inherited.propagators().get(i);
            if (Propagation.isHandwritten(propagator) && !named.includes(propagator)) {
                return propagator;
            }
        }
        return null;
    }

    private Capture partOf(Propagator propagator) {
        Capture taken = ofPipeline == CapturedState.NONE || canRepeat(propagator) ? null : ofPipeline.partOf(propagator);
        return taken == null ? new Capture(propagator, snapshotOf(propagator)) : taken;
    }

    /** Tests may run a nested call's tasks on the calling thread, where restoring could clear the state of the enclosing task. */
    private static Capture forOtherThreads(Capture part) {
        long caller = Thread.currentThread().threadId();
        return new Capture(
                part.source(), () -> Thread.currentThread().threadId() == caller ? Propagator.Restore.NOTHING : part.snapshot().set());
    }

    private Propagator.Snapshot snapshotOf(Propagator propagator) {
        try {
            Propagator.Snapshot snapshot = lifetime == Lifetime.ATTACHED ? propagator.capture() : propagator.captureDetached();
            return Objects.requireNonNull(snapshot, "capture() returned null");
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    label + ": propagator " + SafeText.of(propagator) + " could not capture the caller's values; nothing was run: "
                            + SafeText.of(e),
                    e);
        }
    }

    /** Returns a state that also tells nested calls to propagate {@code inheritable}. */
    static CapturedState stateOf(ScopedValue.@Nullable Carrier bound, List<Capture> parts, Propagation inheritable) {
        Set<Propagator> handwritten = Set.of();
        for (Capture part : parts) {
            if (Propagation.isHandwritten(part.source())) {
                handwritten = handwritten.isEmpty() ? new HashSet<>() : handwritten;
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
