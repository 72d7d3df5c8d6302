package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.plan.RunPlan;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Discards each late result of one call once, unless a task has returned the same object or an equal ID in time.
 *
 * <p>An object is forgotten once the caller has received it, because the caller may return it to a pool, from which a later task takes it
 * again. IDs are remembered, and late ones are held, until the call finishes. However, the input of a stream or collector may be endless,
 * so those forms treat IDs like other objects.
 */
public final class LateResults implements LateResultOwner {

    /** Bounds the memory of a scope that runs for as long as its application. */
    private static final int MAX_RETRIEVED_IDS = 8_192;

    /** A string counts as one more ID for every this many characters. */
    private static final int CHARS_PER_ID = 128;

    /** What has become of a result. {@code heldFor} is the handler that a late result is waiting for, and null for any other result. */
    private record Fate(@Nullable DiscardHandler heldFor) {
        static final Fate RETURNED_IN_TIME = new Fate(null);
    }

    private final DiscardHandler handler;
    private final Map<Object, Fate> ids = new ConcurrentHashMap<>();
    private final Map<@Nullable Object, Fate> objects = Collections.synchronizedMap(new IdentityHashMap<>());

    /** The late results since the last {@link #discardObjects}, which thus need not scan all results. */
    private final Queue<Object> recent = new ConcurrentLinkedQueue<>();

    /** The IDs that a scope's block has retrieved and that are still remembered, oldest first. */
    @GuardedBy("this")
    private final Deque<Object> retrievedIds = new ArrayDeque<>(0);

    @GuardedBy("this")
    private long retrievedWeight;

    /** Counts the creator and the tasks that have {@linkplain #enter entered}, until they {@linkplain #leave leave}. */
    private final AtomicInteger users = new AtomicInteger(1);

    /** Whether a result that is discarded early could turn out to be the winner's; set before any task is submitted. */
    private boolean isRace;

    private LateResults(RunPlan plan) {
        this.handler = plan.discardHandler();
    }

    /** Returns an instance for one call, or null if the call has no late results to discard. */
    public static @Nullable LateResults of(RunPlan plan) {
        return plan.discardsLateResults() ? new LateResults(plan) : null;
    }

    public void markAsRace() {
        isRace = true;
    }

    @Override
    public void onReturned(@Nullable Object result) {
        if (result != null && handler.handles(result)) {
            (isRememberedId(result) ? ids : objects).put(result, Fate.RETURNED_IN_TIME);
        }
    }

    @Override
    public void hold(Object task, Object late) {
        (isRememberedId(late) ? ids : objects).putIfAbsent(late, new Fate(handlerOf(task)));
        recent.add(late);
    }

    @Override
    public void discard(Object task, Object late) {
        if (isRace || isRememberedId(late)) {
            hold(task, late);
        } else if (!objects.containsKey(late)) {
            handlerOf(task).discard(late);
        }
    }

    private DiscardHandler handlerOf(Object task) {
        return task instanceof ForkedTask fork ? handler.with(fork.callerState()) : handler;
    }

    private static boolean isRememberedId(Object result) {
        return ResultIds.isComparedByValue(result) && !CurrentTask.requireWorker().run().streamsResults();
    }

    /** Called before a result that was returned in time is delivered or discarded. Either way, it may then return to a pool. */
    public void onDelivered(@Nullable Object result) {
        objects.remove(result, Fate.RETURNED_IN_TIME);
    }

    /** Called when a result is retrieved from its fork. */
    public synchronized void onRetrieved(Object result) {
        if (ResultIds.isComparedByValue(result) && handler.handles(result)) {
            retrievedIds.add(result);
            retrievedWeight += weightOf(result);
            while (retrievedWeight > MAX_RETRIEVED_IDS) {
                Object oldest = retrievedIds.remove();
                retrievedWeight -= weightOf(oldest);
                ids.remove(oldest, Fate.RETURNED_IN_TIME);
            }
        }
    }

    private static int weightOf(Object id) {
        return id instanceof String text ? 1 + text.length() / CHARS_PER_ID : 1;
    }

    /** Discards the held results other than IDs. An ID keeps waiting, because another task may still return an equal one. */
    public void discardObjects() {
        for (Object late = recent.poll(); late != null; late = recent.poll()) {
            discardIfHeld(objects, late);
        }
    }

    private static void discardIfHeld(Map<? super Object, Fate> results, Object result) {
        Fate fate = results.get(result);
        if (fate != null && fate.heldFor != null && results.remove(result, fate)) {
            fate.heldFor.discard(result);
        }
    }

    /** Registers an executor's task, which may outlive its caller. */
    public LateResults enter() {
        users.incrementAndGet();
        return this;
    }

    /** Called by the creator and by each task that has entered. The last of them discards all held results. */
    public void leave() {
        if (users.decrementAndGet() == 0) {
            discardObjects();
            ids.keySet().forEach(id -> discardIfHeld(ids, id));
        }
    }
}
