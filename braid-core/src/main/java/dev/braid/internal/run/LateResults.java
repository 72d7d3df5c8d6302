package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Releases each late result of one call once, unless a task has returned the same object or an equal ID in time. Results that have an undo
 * action are left to {@link Writes}.
 *
 * <p>An object is forgotten once the caller has received it, because the caller may return it to a pool, from which a later task takes it
 * again. IDs are remembered, and late ones are held, until the call finishes. However, the input of a stream or collector may be endless,
 * so those forms treat IDs like other objects.
 */
final class LateResults {

    /** What has become of a result. {@code heldFor} is the handler that a late result is waiting for, and null for any other result. */
    private record Fate(@Nullable DiscardHandler heldFor) {
        static final Fate RETURNED_IN_TIME = new Fate(null);
    }

    private final Map<Object, Fate> ids = new ConcurrentHashMap<>();
    private final Map<@Nullable Object, Fate> objects = Collections.synchronizedMap(new IdentityHashMap<>());

    /** The late results since the last {@link #discardObjects}, which thus need not scan all results. */
    private final Queue<Object> recent = new ConcurrentLinkedQueue<>();

    /** The IDs that a scope's block has retrieved and that are still remembered, oldest first. */
    @GuardedBy("this")
    private final Deque<Object> retrievedIds = new ArrayDeque<>(0);

    /** Called when a task returns {@code result} in time. */
    void onReturned(Object result) {
        (isRememberedId(result) ? ids : objects).put(result, Fate.RETURNED_IN_TIME);
    }

    /** Releases a late result when the call finishes. */
    void hold(Object late, DiscardHandler handler) {
        (isRememberedId(late) ? ids : objects).putIfAbsent(late, new Fate(handler));
        recent.add(late);
    }

    /** Releases a late result now if possible. */
    void discard(Object late, DiscardHandler handler) {
        if (isRememberedId(late)) {
            hold(late, handler);
        } else if (!objects.containsKey(late)) {
            handler.discard(late);
        }
    }

    private static boolean isRememberedId(Object result) {
        return ResultIds.isComparedByValue(result) && !CurrentTask.requireWorker().run().streamsResults();
    }

    /** Called before a result that was returned in time is delivered or discarded. Either way, it may then return to a pool. */
    void onDelivered(@Nullable Object result) {
        objects.remove(result, Fate.RETURNED_IN_TIME);
    }

    /** Called when a result is retrieved from its fork. */
    synchronized void onRetrieved(Object result) {
        if (ResultIds.isComparedByValue(result) && ids.containsKey(result)) {
            retrievedIds.add(result);
            if (retrievedIds.size() > UndeliveredResults.IDS_OF_SCOPE) {
                ids.remove(retrievedIds.remove(), Fate.RETURNED_IN_TIME);
            }
        }
    }

    /** Discards the held results other than IDs. An ID keeps waiting, because another task may still return an equal one. */
    void discardObjects() {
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

    /** Discards all held results. */
    void discardAll() {
        discardObjects();
        ids.keySet().forEach(id -> discardIfHeld(ids, id));
    }
}
