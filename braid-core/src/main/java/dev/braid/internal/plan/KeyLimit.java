package dev.braid.internal.plan;

import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many tasks with equal keys run concurrently.
 *
 * <p>A policy has at most one such limit, because with two (say, per host and per tenant) a task would wait in two queues. A null key is
 * not an error; it exempts the task from the limit. That way, a program that mixes local and remote tasks need not invent keys for the
 * local tasks.
 */
public sealed interface KeyLimit {

    Function<Object, ? extends @Nullable Object> key();

    int limitOf(Object key);

    /** Returns the key of {@code element}; null if the element is exempt from the limit. */
    default @Nullable Object keyOf(Object element) {
        Object key = key().apply(element);
        ArrayKeys.warnIfBytes(key(), key);
        return key;
    }

    /** The same limit for each of the user's keys. */
    record PerKey(Function<Object, ? extends @Nullable Object> key, int limit) implements KeyLimit {

        @Override
        public int limitOf(Object anyKey) {
            return limit;
        }
    }

    /** A limit whose keys represent cluster members. The limit for each member is its current capacity. */
    record PerMember(Function<Object, ? extends @Nullable Object> key, ToIntFunction<Object> capacity) implements KeyLimit {

        @Override
        public int limitOf(Object member) {
            return capacity.applyAsInt(member);
        }
    }
}
