package dev.braid.internal.fanin;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns the value that a task returns into the result that the caller gets. The two differ if the input is a map, in which case each result
 * is paired with its key. A fan-in applies this mapper last, so retries, observers and discard handlers see only the value.
 *
 * @param <V> the type of the value
 * @param <R> the type of the result
 */
public interface ResultMapper<V extends @Nullable Object, R extends @Nullable Object> {

    /** The shared instance returned by {@link #values()}. */
    ResultMapper<?, ?> VALUES = new ResultMapper<@Nullable Object, @Nullable Object>() {
        @Override
        public @Nullable Object toResult(Object task, @Nullable Object value) {
            return value;
        }

        @Override
        public @Nullable Object toValue(@Nullable Object result) {
            return result;
        }
    };

    R toResult(Object task, V value);

    V toValue(R result);

    /** Returns a mapper whose results are the values themselves. */
    @SuppressWarnings("unchecked")
    static <V extends @Nullable Object> ResultMapper<V, V> values() {
        return (ResultMapper<V, V>) VALUES;
    }

    /** Returns a mapper for tasks that are entries with keys of type {@code K}. */
    static <K, V extends @Nullable Object> ResultMapper<V, Map.Entry<K, V>> entries() {
        return new ResultMapper<>() {
            @Override
            @SuppressWarnings("unchecked")
            public Map.Entry<K, V> toResult(Object task, V value) {
                return new SimpleImmutableEntry<>(((Map.Entry<K, ?>) task).getKey(), value);
            }

            @Override
            public V toValue(Map.Entry<K, V> result) {
                return result.getValue();
            }
        };
    }
}
