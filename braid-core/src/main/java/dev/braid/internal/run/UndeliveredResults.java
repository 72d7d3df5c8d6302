package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.plan.RunPlan;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the results that a run's caller has not received. Used if the policy {@linkplain dev.braid.FanOut#handlingDiscarded handles}
 * discarded results. Each form uses this class in three steps: it {@linkplain #track tracks} the task function, {@linkplain #deliver
 * delivers} the results that the caller receives, and {@linkplain #discardRest discards the rest} after the join.
 *
 * <p>Results are looked up by identity. Identity is not enough in a pipeline, where the same object, such as an ID, may be both a source
 * element and the result of several stages. Pipelines therefore track each result together with its element instead.
 */
public final class UndeliveredResults {

    // A result is added when its task returns. The result is removed on delivery or discard, whichever comes first. Removal happens under
    // the lock, so a result is never closed twice or after delivery, even if a stream is closed while another thread is reading that
    // stream. The fan-ins are unaware of this tracking and may drop results freely.
    //
    // Results that are lost before their task returns never get here and are discarded immediately: RetryLayer discards an unwanted result,
    // HedgeLayer discards the slower attempt's result, and ContextSnapshot discards a result if a propagator fails afterward.

    /** A no-op instance for policies without a discard handler. */
    public static final UndeliveredResults NONE = new UndeliveredResults(DiscardHandler.NONE, null);

    private final DiscardHandler handler;

    /** Null if the policy keeps late results. */
    private final @Nullable LateResults late;

    /**
     * The references to one result. A count is needed because several tasks may return the same object. A result is discarded when the
     * last reference is dropped.
     *
     * @param handler the handler with the state of the task's caller, which differs between the forks of a scope
     */
    private record References(int count, DiscardHandler handler) {

        References plus(References more) {
            return new References(count + more.count, handler);
        }
    }

    /** The in-flight results, keyed by identity. */
    @GuardedBy("this")
    private IdentityHashMap<Object, References> undelivered = new IdentityHashMap<>();

    @GuardedBy("this")
    private Set<Object> discarded = Collections.emptySet();

    private UndeliveredResults(DiscardHandler handler, @Nullable LateResults late) {
        this.handler = handler;
        this.late = late;
    }

    /** Returns an instance for one run. Its {@link #discardRest} also {@linkplain LateResults#leave leaves} the given late results. */
    public static UndeliveredResults of(RunPlan plan, @Nullable LateResults late) {
        return plan.discardHandler() == DiscardHandler.NONE ? NONE : new UndeliveredResults(plan.discardHandler(), late);
    }

    /** Returns this instance, or one that can track results with handlers of their own if this is {@link #NONE}. */
    public UndeliveredResults orTracking() {
        return this == NONE ? new UndeliveredResults(DiscardHandler.NONE, null) : this;
    }

    public DiscardHandler handler() {
        return handler;
    }

    /** Wraps a run's task function, including all per-attempt policies, so that its results are tracked. */
    public <T, R extends @Nullable Object> TaskFunction<? super T, ? extends R, ?> track(TaskFunction<? super T, ? extends R, ?> function) {
        if (this == NONE) {
            return function;
        }
        TaskFunction<T, R, Exception> tracked = task -> {
            R result = function.apply(task);
            add(result, task instanceof ForkedTask fork ? handler.with(fork.callerState()) : handler);
            return result;
        };
        return late == null ? tracked : LateAttempts.<T, R>track(tracked, late);
    }

    /** Adds a result that the caller may get. */
    public void add(@Nullable Object value) {
        add(value, handler);
    }

    /** Like {@link #add(Object)}, for a result with a handler of its own. */
    public void add(@Nullable Object value, DiscardHandler ofCaller) {
        if (value == null || !ofCaller.handles(value)) {
            return;
        }
        try {
            synchronized (this) {
                undelivered.merge(value, new References(1, ofCaller), References::plus);
            }
        } catch (OutOfMemoryError full) {
            ofCaller.discard(value);
            throw full;
        }
    }

    /**
     * Marks a result, or an outcome's value, as delivered. Returns false if the value was already discarded and must not reach the caller.
     */
    public boolean deliver(@Nullable Object value) {
        if (this == NONE) {
            return true;
        }
        if (late != null) {
            late.onDelivered(value);
        }
        synchronized (this) {
            undelivered.remove(value);
            return !discarded.contains(value) && (!(value instanceof Outcome.Success<?>(var inner, _)) || deliver(inner));
        }
    }

    /** Drops one reference to a result, and discards the result unless the caller has received it or may still receive it. */
    public void discard(Object value) {
        if (this == NONE) {
            return;
        }
        References known;
        synchronized (this) {
            known = undelivered.remove(value);
            if (known == null) {
                return;
            }
            if (known.count > 1) {
                undelivered.put(value, new References(known.count - 1, known.handler));
                return;
            }
        }
        known.handler.discard(value);
    }

    /**
     * Marks the values in a call's result as delivered. Other results that are IDs and equal one of those values are also marked as
     * delivered, because the loser of a race may return the same ID as the winner.
     */
    public <A extends @Nullable Object> void deliverAll(FanIn<?, A> fanIn, A result) {
        if (this == NONE) {
            return;
        }
        synchronized (this) {
            if (undelivered.isEmpty()) {
                return; // avoid allocating, because a collector's results may have filled the heap
            }
            fanIn.forEachValueIn(result, this::deliver);
            if (!undelivered.isEmpty()) {
                Set<@Nullable Object> ids = new HashSet<>();
                fanIn.forEachValueIn(result, value -> {
                    if (ResultIds.isComparedByValue(value)) {
                        ids.add(value);
                    }
                });
                undelivered.keySet().removeIf(other -> ResultIds.isComparedByValue(other) && ids.contains(other));
            }
        }
    }

    /** Wraps {@code collector} so that the value in each result is marked as delivered before the result is accumulated. */
    public <R extends @Nullable Object, S extends @Nullable Object, C extends @Nullable Object> Collector<R, S, C> deliverTo(
            Collector<R, S, C> collector, Function<? super R, ? extends @Nullable Object> toValue) {
        if (this == NONE) {
            return collector;
        }
        return Collector.of(
                collector.supplier(),
                (container, result) -> {
                    deliver(toValue.apply(result));
                    collector.accumulator().accept(container, result);
                },
                collector.combiner(),
                collector.finisher());
    }

    /** Discards the results that were not delivered. Called when no task is running; later calls do nothing. */
    public void discardRest() {
        if (this == NONE) {
            return;
        }
        if (late != null) {
            late.leave();
        }
        IdentityHashMap<Object, References> rest;
        synchronized (this) {
            rest = undelivered;
            if (rest.isEmpty()) {
                return;
            }
            discarded = rest.keySet();
            undelivered = new IdentityHashMap<>();
        }
        if (late != null) {
            rest.keySet().forEach(late::onDelivered); // the other tasks of an invokeAll may still be running
        }
        rest.forEach((value, references) -> references.handler.discard(value));
    }

    /** Stops tracking all results without discarding them, because the caller can still retrieve them, for example from a scope's forks. */
    public void release() {
        if (this != NONE) {
            synchronized (this) {
                undelivered = new IdentityHashMap<>();
            }
        }
    }
}
