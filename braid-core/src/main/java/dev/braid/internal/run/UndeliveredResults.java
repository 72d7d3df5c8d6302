package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import dev.braid.internal.plan.DiscardHandler;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run that its caller has not received, for a policy that {@linkplain dev.braid.FanOut#handlingDiscarded handles}
 * discarded results. Each form does three things with it: it {@linkplain #track tracks} the function of its tasks, {@linkplain #deliver
 * delivers} what the caller gets, and {@linkplain #discardRest discards the rest} after the join. A pipeline has one for all its parallel
 * stages, and delivers what a function or the sink receives.
 */
public final class UndeliveredResults {

    // A result is added when its task returns, and removed by whichever comes first: the caller gets it, or it is discarded. Both remove it
    // under the lock, so it is never closed in the caller's hands, nor twice, even if a stream is closed while another thread reads it. The
    // fan-ins do not know of this: they may drop results as they like.
    //
    // Results that are lost before their task returns never come here, and are discarded at once: by RetryLayer an unwanted result, by
    // HedgeLayer that of the slower attempt, and by ContextSnapshot one after which a propagator failed.

    /** For policies that handle no discarded results: does nothing. */
    public static final UndeliveredResults NONE = new UndeliveredResults(DiscardHandler.NONE);

    private final DiscardHandler handler;

    /**
     * How often each result is on its way, by identity: tasks may return the same object, and a pipeline passes an element to several
     * branches. The result is discarded when the last one is left out.
     */
    @GuardedBy("this")
    private IdentityHashMap<Object, Integer> undelivered = new IdentityHashMap<>();

    @GuardedBy("this")
    private Set<Object> discarded = Collections.emptySet();

    /** The lists that a pipeline has made of results, and that nobody has received. */
    @GuardedBy("this")
    private final Set<Object> lists = Collections.newSetFromMap(new IdentityHashMap<>());

    private UndeliveredResults(DiscardHandler handler) {
        this.handler = handler;
    }

    /** Creates this for one run. */
    public static UndeliveredResults of(DiscardHandler handler) {
        return handler == DiscardHandler.NONE ? NONE : new UndeliveredResults(handler);
    }

    public DiscardHandler handler() {
        return handler;
    }

    /** Wraps the function of a run's tasks, with all policies for attempts, so that their results are known here. */
    public <T, R extends @Nullable Object> TaskFunction<? super T, ? extends R, ?> track(TaskFunction<? super T, ? extends R, ?> function) {
        if (this == NONE) {
            return function;
        }
        TaskFunction<T, R, Exception> tracked = task -> {
            R result = function.apply(task);
            add(result);
            return result;
        };
        return tracked;
    }

    /** Adds a result that the caller may get. */
    public void add(@Nullable Object value) {
        if (value == null || !handler.handles(value)) {
            return;
        }
        try {
            synchronized (this) {
                undelivered.merge(value, 1, Integer::sum);
            }
        } catch (OutOfMemoryError full) {
            handler.discard(value);
            throw full;
        }
    }

    /** The caller gets this result, or the value of this outcome, now; returns false if it must not, because the result was discarded. */
    public boolean deliver(@Nullable Object value) {
        if (this == NONE) {
            return true;
        }
        synchronized (this) {
            undelivered.remove(value);
            if (value instanceof List<?> list && lists.remove(list)) {
                deliverAll(list);
            }
            return !discarded.contains(value) && (!(value instanceof Outcome.Success<?>(var inner, _)) || deliver(inner));
        }
    }

    /** Whoever gets this list gets the results in it. */
    public void addList(List<?> list) {
        if (this != NONE) {
            synchronized (this) {
                lists.add(list);
            }
        }
    }

    /** The result is passed on {@code times} more often than it was added. */
    public void repeat(Object result, int times) {
        if (this != NONE) {
            synchronized (this) {
                undelivered.computeIfPresent(result, (_, count) -> count + times);
            }
        }
    }

    /** A result is left out once: discards it now, unless the caller has received it, or may still get it. */
    public void discard(Object value) {
        if (this == NONE) {
            return;
        }
        synchronized (this) {
            Integer count = undelivered.remove(value);
            if (count == null) {
                return;
            }
            if (count > 1) {
                undelivered.put(value, count - 1);
                return;
            }
        }
        handler.discard(value);
    }

    /** The caller gets these results, or the values of these outcomes. */
    public void deliverAll(Collection<?> results) {
        if (this != NONE) {
            results.forEach(this::deliver);
        }
    }

    /** Returns a collector that gets results as {@code collector} does, and delivers the values in them. */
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

    /** Discards the results that were not delivered. Called when no task runs; later calls do nothing. */
    public void discardRest() {
        if (this == NONE) {
            return;
        }
        Set<Object> rest;
        synchronized (this) {
            rest = undelivered.keySet();
            if (rest.isEmpty()) {
                return;
            }
            discarded = rest;
            undelivered = new IdentityHashMap<>();
        }
        rest.forEach(handler::discard);
    }

    /** Forgets all results, which others hold and can still deliver. */
    public void release() {
        if (this != NONE) {
            synchronized (this) {
                undelivered = new IdentityHashMap<>();
            }
        }
    }
}
