package dev.braid.internal.run;

import dev.braid.Propagator;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextPropagators;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.observe.TaskObservation;
import dev.braid.internal.plan.Propagation;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.text.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the scoped values and thread-locals that a policy propagates to its tasks. Immutable, and used by many
 * threads at once. Scoped values are bound first, so that propagators see them.
 *
 * <p>Values are captured when the form is called. They are installed before each call to the function, and the thread's previous values are
 * restored afterward. The policy has to list the values, because the JDK cannot enumerate bound scoped values. An
 * {@code InheritableThreadLocal} would not help: it is copied once per thread, but a thread runs many tasks. A propagator that fails to
 * restore its value is broken for every task, so its exception fails the task instead of being logged.
 */
public final class ContextSnapshot {

    private static final ContextSnapshot NOTHING =
            new ContextSnapshot(null, List.of(), ContextPropagators.NONE, false, ObserverSnapshot.NONE);

    /** The snapshot taken by one propagator. {@code source} identifies the propagator in messages. */
    private record Captured(Object source, Propagator.Snapshot snapshot) {}

    /** The bound scoped values, or null if there are none. */
    private final ScopedValue.@Nullable Carrier bound;

    private final List<Captured> parts;

    /** The propagators that came from the caller's context rather than from the policy. */
    private final ContextPropagators inherited;

    /** Whether observers may also set thread state. That state is installed after the scoped values and the propagators' state. */
    private final boolean observed;

    /** The state that observers captured on the calling thread. Pipelines need this state because their stages start on other threads. */
    private final ObserverSnapshot observerSnapshot;

    private ContextSnapshot(
            ScopedValue.@Nullable Carrier bound,
            List<Captured> parts,
            ContextPropagators inherited,
            boolean observed,
            ObserverSnapshot observerSnapshot) {
        this.bound = bound;
        this.parts = parts;
        this.inherited = inherited;
        this.observed = observed;
        this.observerSnapshot = observerSnapshot;
    }

    /**
     * Captures the calling thread's values for propagation to tasks. The current context and the policy determine which values are
     * captured.
     *
     * @throws dev.braid.FanOutException if a propagator throws
     */
    public static ContextSnapshot capture(RunPlan plan) {
        return capture(plan, ContextPropagators.current(), Propagator::capture);
    }

    /** Like {@link #capture}, for tasks that may outlast the work of the calling thread. */
    public static ContextSnapshot captureDetached(RunPlan plan) {
        return capture(plan, ContextPropagators.current(), Propagator::captureDetached);
    }

    /**
     * Like {@link #captureDetached}, but omits the context's propagators, which the caller did not choose and which may not be
     * serializable.
     */
    public static ContextSnapshot captureForCluster(RunPlan plan) {
        return capture(plan, ContextPropagators.NONE, Propagator::captureDetached);
    }

    private static ContextSnapshot capture(RunPlan plan, ContextPropagators inherited, Function<Propagator, Propagator.Snapshot> method) {
        Propagation settings = plan.threads().propagation();
        boolean observed = plan.hasObservers();
        if (settings == Propagation.NONE && inherited == ContextPropagators.NONE && !observed) {
            return NOTHING;
        }
        ScopedValue.Carrier bound = null;
        for (ScopedValue<?> value : settings.scopedValues()) {
            bound = bind(bound, value);
        }
        List<Captured> parts = new ArrayList<>(inherited.list().size() + settings.propagators().size());
        for (Propagator propagator : inherited.list()) {
            parts.add(new Captured(propagator, capture(plan, propagator, method)));
        }
        for (Propagator propagator : settings.propagators()) {
            parts.add(new Captured(propagator, capture(plan, propagator, method)));
        }
        return bound == null && parts.isEmpty() && !observed
                ? NOTHING
                : new ContextSnapshot(bound, List.copyOf(parts), inherited, observed, ObserverSnapshot.NONE);
    }

    private static <V extends @Nullable Object> ScopedValue.@Nullable Carrier bind(
            ScopedValue.@Nullable Carrier bound, ScopedValue<V> value) {
        if (!value.isBound()) {
            return bound;
        }
        V now = value.get();
        return bound == null ? ScopedValue.where(value, now) : bound.where(value, now);
    }

    private static Propagator.Snapshot capture(
            RunPlan plan, Propagator propagator, Function<Propagator, Propagator.Snapshot> method) {
        try {
            return Objects.requireNonNull(method.apply(propagator), "capture() returned null");
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    plan.label() + ": propagator " + SafeText.of(propagator)
                            + " could not capture the caller's values; nothing was run: " + SafeText.of(e),
                    e);
        }
    }

    /** Returns a snapshot that was captured on another machine. */
    public static ContextSnapshot of(ScopedValue.@Nullable Carrier bound, List<Propagator.Snapshot> snapshots) {
        if (bound == null && snapshots.isEmpty()) {
            return NOTHING;
        }
        List<Captured> parts = snapshots.stream().map(snapshot -> new Captured(snapshot, snapshot)).toList();
        return new ContextSnapshot(bound, parts, ContextPropagators.NONE, false, ObserverSnapshot.NONE);
    }

    /** Returns the propagators of the context in which this snapshot was captured. */
    public ContextPropagators inherited() {
        return inherited;
    }

    /** Returns each propagator's snapshot, keyed by propagator and in order. Omits propagators that captured nothing. */
    public Map<Object, Propagator.Snapshot> snapshots() {
        Map<Object, Propagator.Snapshot> all = new LinkedHashMap<>();
        parts.stream().filter(part -> part.snapshot != Propagator.Snapshot.NOTHING).forEach(part -> all.put(part.source, part.snapshot));
        return all;
    }

    /** Returns a version of this snapshot that includes the state that the policy's observers capture on the calling thread. */
    public ContextSnapshot withObserversOf(RunPlan plan) {
        return plan.hasObservers() ? new ContextSnapshot(bound, parts, inherited, observed, plan.captureObservers()) : this;
    }

    /**
     * Adapts this snapshot for code that may run on a task's thread but is not part of a task. The result includes the state
     * that observers capture on the calling thread.
     */
    public ContextSnapshot betweenTasks(RunPlan plan) {
        return isEmpty() ? this : new ContextSnapshot(bound, parts, inherited, false, plan.captureObservers());
    }

    /** Returns the state that observers captured on the thread that took this snapshot. */
    public ObserverSnapshot observerSnapshot() {
        return observerSnapshot;
    }

    /** Returns whether nothing was captured. */
    public boolean isEmpty() {
        return this == NOTHING;
    }

    /** Wraps a function so that it sees the captured values in each task; returns the function itself if nothing was captured. */
    public <T, R extends @Nullable Object, X extends Exception> TaskFunction<T, R, X> wrap(TaskFunction<T, R, X> function) {
        return this == NOTHING ? function : new PropagatingFunction<>(this, function);
    }

    /** Returns the snapshot with which {@code function} was {@linkplain #wrap wrapped}, or an empty snapshot if it was not wrapped. */
    public static ContextSnapshot ofWrappedFunction(TaskFunction<?, ?, ?> function) {
        return function instanceof PropagatingFunction<?, ?, ?> propagating ? propagating.snapshot : NOTHING;
    }

    private record PropagatingFunction<T, R extends @Nullable Object, X extends Exception>(
            ContextSnapshot snapshot, TaskFunction<T, R, X> function) implements TaskFunction<T, R, X> {

        @Override
        public R apply(T task) throws X, InterruptedException {
            return snapshot.<R, X>call(() -> function.apply(task));
        }
    }

    /** Calls {@code block} with the captured values installed on the calling thread, and then restores the thread's previous values. */
    public <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        try {
            return bound == null ? callPart(0, block) : bound.<R, Exception>call(() -> callPart(0, block));
        } catch (Exception e) {
            throw Exceptions.<X>sneakyThrow(e);
        }
    }

    private <R extends @Nullable Object> R callPart(int index, TaskCallable<? extends R, ?> block) throws Exception {
        if (index == parts.size()) {
            TaskObservation task = observed ? TaskWorker.currentObservation() : null;
            return task == null ? observerSnapshot.call(block) : task.call(block);
        }
        Captured part = parts.get(index);
        Propagator.Restore restore = set(part);
        R result;
        try {
            result = callPart(index + 1, block);
        } catch (Throwable thrown) {
            try {
                restore(part, restore);
            } catch (Throwable t) {
                Failures.suppress(thrown, List.of(t));
            }
            throw thrown;
        }
        try {
            restore(part, restore);
        } catch (Throwable thrown) {
            TaskWorker worker = TaskWorker.current();
            if (worker != null) {
                worker.discard(result);
            }
            throw thrown;
        }
        return result;
    }

    private static Propagator.Restore set(Captured part) {
        try {
            return Objects.requireNonNull(part.snapshot.set(), "set() returned null");
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    "propagator " + SafeText.of(part.source) + " could not set the captured values; the task was not run: "
                            + SafeText.of(e),
                    e);
        }
    }

    private static void restore(Captured part, Propagator.Restore restore) {
        try {
            restore.restore();
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    "propagator " + SafeText.of(part.source) + " could not restore the thread after a task: " + SafeText.of(e), e);
        }
    }
}
