package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run that have a {@linkplain dev.braid.FanOut#closingDiscarded release action}, and that the caller has not received.
 *
 * <p>A result is removed on delivery or discard, whichever comes first. Removal happens under the lock, so a result is never closed twice
 * or after delivery, even if a stream is closed while another thread is reading that stream.
 */
final class ResultsToRelease {

    /** Identifies a result by identity. An ID also needs its action, because the same boxed number may belong to two pools. */
    private record Key(Object value, @Nullable Object action) {

        static Key of(Object value, DiscardHandler handler) {
            return new Key(value, ResultIds.isId(value) ? handler.action(value) : null);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && value == that.value && action == that.action;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(value);
        }
    }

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

    @GuardedBy("this")
    private Map<Key, References> undelivered = new HashMap<>();

    @GuardedBy("this")
    private Set<Key> discarded = Collections.emptySet();

    synchronized boolean isEmpty() {
        return undelivered.isEmpty();
    }

    synchronized void add(Object value, DiscardHandler handler) {
        undelivered.merge(Key.of(value, handler), new References(1, handler), References::plus);
    }

    /** Returns false if the result has been discarded. */
    synchronized boolean deliver(Object value, DiscardHandler handler) {
        Key key = Key.of(value, handler);
        undelivered.remove(key);
        return !discarded.contains(key);
    }

    /** Marks the IDs that equal one of {@code ids} as delivered, because the loser of a race may return the same ID as the winner. */
    synchronized void deliverEqual(Set<Object> ids) {
        undelivered.keySet().removeIf(key -> ResultIds.isComparedByValue(key.value) && ids.contains(key.value));
    }

    /** Drops one reference to a result, and discards the result unless the caller has received it or may still receive it. */
    void discard(Object value, DiscardHandler handler) {
        Key key = Key.of(value, handler);
        References known;
        synchronized (this) {
            known = undelivered.remove(key);
            if (known == null) {
                return;
            }
            if (known.count > 1) {
                undelivered.put(key, new References(known.count - 1, known.handler));
                return;
            }
        }
        known.handler.discard(value);
    }

    /** Passes all remaining results to {@code first}, and then discards them. */
    void discardRest(Consumer<Object> first) {
        Map<Key, References> rest;
        synchronized (this) {
            rest = undelivered;
            if (rest.isEmpty()) {
                return;
            }
            discarded = rest.keySet();
            undelivered = new HashMap<>();
        }
        rest.forEach((key, _) -> first.accept(key.value));
        rest.forEach((key, references) -> references.handler.discard(key.value));
    }

    /** Forgets all results without discarding them. */
    synchronized void keepRest() {
        undelivered = new HashMap<>();
    }
}
