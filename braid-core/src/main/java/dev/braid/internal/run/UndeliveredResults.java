package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the results that a run's caller has not received. Used if the policy {@linkplain dev.braid.FanOut#handlingDiscarded handles}
 * discarded results. Each form uses this class in three steps: it {@linkplain #track tracks} the task function, {@linkplain #deliver
 * delivers} the results that the caller receives, and {@linkplain #discardRest discards the rest} after the join. The fan-ins are unaware
 * of this tracking and may drop results freely.
 *
 * <p>{@link Writes} decides on the results that have an undo action. The others go to {@link ResultsToRelease} or {@link LateResults}.
 *
 * <p>Results are looked up by identity. Identity is not enough in a pipeline, where the same object, such as an ID, may be both a source
 * element and the result of several stages. Pipelines therefore track each result together with its element instead.
 */
public final class UndeliveredResults implements LateResultOwner {

    /** How many retrieved IDs a scope remembers. This bounds the memory of a scope that runs for as long as its application. */
    public static final int IDS_OF_SCOPE = 8_192;

    /** A no-op instance for policies without a discard handler. */
    public static final UndeliveredResults NONE = of(DiscardHandler.NONE, new Writes(0));

    private final DiscardHandler handler;
    private final SharedByRuns call;
    private final ResultsToRelease toRelease = new ResultsToRelease();

    /** The claims of the undelivered results, unless their tasks hold them. */
    @GuardedBy("this")
    private final IdentityHashMap<Object, Claims> claims = new IdentityHashMap<>(1);

    /** The claims of the late results that are held, other than IDs: those without a key, and those with one. */
    private final Queue<WriteClaim> lateObjects = new ConcurrentLinkedQueue<>();

    private final Queue<WriteClaim> lateKeys = new ConcurrentLinkedQueue<>();

    /** A task that keeps the claim of its result, because its caller asks for the results one by one, and perhaps repeatedly. */
    public interface ClaimHolder {

        /** Called on the task's thread, before the task succeeds. */
        void setClaim(WriteClaim claim);
    }

    /** The claims of the tasks that have returned one object. */
    private record Claims(WriteClaim first, @Nullable Claims rest) {}

    /** What the runs of one call share. Only {@code invokeAll} and {@code invokeAny} have several. */
    private static final class SharedByRuns {

        final LateResults late = new LateResults();
        final Writes writes;
        final Consumer<Writes> atEnd;

        /** Counts the runs that have not discarded their rest. An executor's task may outlive its caller. */
        final AtomicInteger runs = new AtomicInteger(1);

        /** Whether a result that is discarded early could turn out to be the winner's; set before any task is submitted. */
        boolean isRace;

        SharedByRuns(Writes writes, Consumer<Writes> atEnd) {
            this.writes = writes;
            this.atEnd = atEnd;
        }
    }

    private UndeliveredResults(DiscardHandler handler, SharedByRuns call) {
        this.handler = handler;
        this.call = call;
    }

    /** Returns an instance for a call that remembers one window of deliveries. */
    public static UndeliveredResults of(RunPlan plan) {
        return plan.discardHandler() == DiscardHandler.NONE ? NONE : of(plan.discardHandler(), new Writes(plan.limits().windowSize()));
    }

    /** Returns an instance for a call with these writes. It can track results with handlers of their own even without {@code handler}. */
    public static UndeliveredResults of(DiscardHandler handler, Writes writes) {
        return new UndeliveredResults(handler, new SharedByRuns(writes, Writes::dropRest));
    }

    /** Returns an instance for the attempts of a part with its own policy. It shares its writes with the other parts. */
    public UndeliveredResults forPart(RunPlan plan) {
        DiscardHandler ofPart = plan.discardHandler();
        return ofPart == DiscardHandler.NONE ? NONE : new UndeliveredResults(ofPart, new SharedByRuns(writes(), _ -> {}));
    }

    /** Returns an instance for one task of an executor's call. The last one to {@link #discardRest} discards the call's late results. */
    public UndeliveredResults forTask(DiscardHandler ofTask) {
        call.runs.incrementAndGet();
        return new UndeliveredResults(ofTask, call);
    }

    public void markAsRace() {
        call.isRace = true;
    }

    public DiscardHandler handler() {
        return handler;
    }

    @Override
    public Writes writes() {
        return call.writes;
    }

    // Tasks

    /** Wraps a run's task function, including all per-attempt policies, so that its results are tracked. */
    public <T, R extends @Nullable Object> TaskFunction<? super T, ? extends R, ?> track(TaskFunction<? super T, ? extends R, ?> function) {
        return this == NONE ? function : LateAttempts.<T, R>track(function, this);
    }

    @Override
    public void onReturned(Object task, @Nullable Object result) {
        if (result == null || !handler.handles(result)) {
            return;
        }
        DiscardHandler ofTask = handlerOf(task);
        try {
            WriteClaim claim = writes().add(result, ofTask);
            if (claim == null) {
                call.late.onReturned(result);
                toRelease.add(result, ofTask);
            } else if (task instanceof ClaimHolder holder) {
                holder.setClaim(claim);
            } else {
                synchronized (this) {
                    claims.put(result, new Claims(claim, claims.get(result)));
                }
            }
        } catch (OutOfMemoryError full) {
            ofTask.discard(result);
            throw full;
        }
    }

    /** Adds a part's result that its own handler releases. */
    public void addToRelease(@Nullable Object result, DiscardHandler ofPart) {
        if (result != null && ofPart.handles(result)) {
            toRelease.add(result, ofPart);
        }
    }

    /** Adds the result of a failed scope's block. The caller never gets it, even if the block has retrieved it from a fork. */
    public void addResultOfBlock(@Nullable Object result) {
        if (handler.undoes(result)) {
            writes().takeBack(result, handler);
        } else {
            addToRelease(result, handler);
        }
    }

    @Override
    public void hold(Object task, Object late) {
        WriteClaim claim = writes().add(late, handlerOf(task));
        if (claim == null) {
            call.late.hold(late, handlerOf(task));
        } else if (!handler.comparesByValue(late)) {
            (claim.hasKey() ? lateKeys : lateObjects).add(claim);
        }
    }

    @Override
    public void discard(Object task, Object late) {
        discardLate(task, late, WriteClaim::drop);
    }

    @Override
    public void discardBeforeRetry(Object task, Object late) {
        discardLate(task, late, WriteClaim::dropBeforeRetry);
    }

    /** An ID waits for the end of the call, because another task may still return it. A stream may never end. */
    private void discardLate(Object task, Object late, Consumer<WriteClaim> drop) {
        if (call.isRace) {
            hold(task, late);
            return;
        }
        WriteClaim claim = writes().add(late, handlerOf(task));
        if (claim == null) {
            call.late.discard(late, handlerOf(task));
        } else if (!handler.comparesByValue(late) || CurrentTask.requireWorker().run().streamsResults()) {
            drop.accept(claim);
        }
    }

    /** Discards the late results so far, except for IDs and results with a key, which a running task may still return. */
    public void discardLateObjects() {
        call.late.discardObjects();
        dropAll(lateObjects);
    }

    /** Discards the late results that have a key function. Called when no task is running. */
    public void discardLateKeys() {
        dropAll(lateKeys);
    }

    private static void dropAll(Queue<WriteClaim> claims) {
        for (WriteClaim claim = claims.poll(); claim != null; claim = claims.poll()) {
            claim.drop();
        }
    }

    private DiscardHandler handlerOf(Object task) {
        return task instanceof ForkedTask fork ? handler.with(fork.callerState()) : handler;
    }

    // Delivery

    /** Marks a result as delivered. Returns false if it was already discarded and must not reach the caller. */
    public boolean deliver(@Nullable Object value) {
        WriteClaim claim = takeClaim(value);
        return claim == null ? deliverToRelease(value, handler) : claim.deliver();
    }

    /** Like {@link #deliver}, for a result that {@code ofResult} releases, or that a scope's block retrieves. */
    public boolean deliverToRelease(@Nullable Object value, DiscardHandler ofResult) {
        if (this == NONE || value == null) {
            return true;
        }
        call.late.onDelivered(value);
        return toRelease.deliver(value, ofResult)
                && (!(value instanceof Outcome.Success<?>(var inner, _)) || deliverToRelease(inner, ofResult));
    }

    /** Called when a scope's block retrieves a result that has no claim. */
    public void onRetrieved(@Nullable Object value) {
        if (this != NONE && value != null) {
            call.late.onRetrieved(value);
        }
    }

    /** Called before an executor delivers or releases a result that was returned in time. Either way, it may then return to a pool. */
    public void onLeaving(@Nullable Object value) {
        call.late.onDelivered(value);
    }

    /** Removes and returns a claim for {@code value}; null if it has none. */
    public @Nullable WriteClaim takeClaim(@Nullable Object value) {
        if (value == null || !handler.undoes(value)) {
            return null;
        }
        synchronized (this) {
            Claims known = claims.remove(value);
            if (known != null && known.rest != null) {
                claims.put(value, known.rest);
            }
            return known == null ? null : known.first;
        }
    }

    /** Prepares to deliver a call's result, and throws if the call must fail instead. */
    public <A extends @Nullable Object> void promiseAll(FanIn<?, A> fanIn, A result) {
        if (handler.undoes()) {
            fanIn.forEachValueIn(result, this::promise);
            writes().checkPromised();
            writes().throwIfRefused();
        }
    }

    private void promise(@Nullable Object value) {
        WriteClaim claim = takeClaim(value);
        if (claim != null) {
            claim.promise();
        } else if (value instanceof Outcome.Success<?>(var inner, _)) {
            promise(inner);
        }
    }

    /** Marks the {@linkplain #promiseAll promised} values in a call's result as delivered. */
    public <A extends @Nullable Object> void deliverAll(FanIn<?, A> fanIn, A result) {
        if (this == NONE) {
            return;
        }
        writes().keepPromised();
        if (!toRelease.isEmpty()) { // avoid allocating, because a collector's results may have filled the heap
            fanIn.forEachValueIn(result, value -> deliverToRelease(value, handler));
        }
        if (!toRelease.isEmpty()) {
            Set<Object> ids = new HashSet<>();
            fanIn.forEachValueIn(result, value -> {
                if (value != null && ResultIds.isComparedByValue(value)) {
                    ids.add(value);
                }
            });
            toRelease.deliverEqual(ids);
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

    /** Stops tracking the results that were returned in time, because the caller gets them or can still retrieve them from its forks. */
    public void keepRest() {
        if (this != NONE) {
            toRelease.keepRest();
        }
    }

    // Discarding

    /** Drops one reference to a result that has no claim. */
    public void release(Object value) {
        if (this != NONE) {
            toRelease.discard(value, handler);
        }
    }

    /** Discards the results that were not delivered. Called when no task is running; later calls do nothing. */
    public void discardRest() {
        if (this == NONE) {
            return;
        }
        if (call.runs.decrementAndGet() == 0) {
            call.late.discardAll();
            call.atEnd.accept(writes());
        }
        toRelease.discardRest(call.late::onDelivered); // the other tasks of an invokeAll may still be running
    }
}
