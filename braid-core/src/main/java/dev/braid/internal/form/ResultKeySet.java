package dev.braid.internal.form;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The key set of a result map. This class lets a later call recognize that its input is a result map. The JDK's wrappers hide a map and its
 * key set, but expose the key set's spliterator.
 */
final class ResultKeySet<K> extends AbstractSet<K> {

    private final Set<K> keys;

    /** Null if the keys are compared by {@code equals}. */
    private final ResultMap.@Nullable Finder<K, ?> finder;

    ResultKeySet(Set<K> keys, ResultMap.@Nullable Finder<K, ?> finder) {
        this.keys = keys;
        this.finder = finder;
    }

    /** Returns the keys of {@code map} if it is a map of results; otherwise null. */
    @SuppressWarnings("unchecked") // the keys are only read
    static <K> @Nullable ResultKeySet<K> unwrapFrom(Map<? extends K, ?> map) {
        boolean isJdkWrapper = map.getClass().getNestHost() == Collections.class; // another wrapper may compare keys differently
        return isJdkWrapper && map.keySet().spliterator() instanceof KeySpliterator<?> found ? (ResultKeySet<K>) found.owner : null;
    }

    /** Returns a finder for new results with these keys, or null if the keys are compared by {@code equals}. */
    <R extends @Nullable Object> ResultMap.@Nullable Finder<K, R> finderFor(List<Map.Entry<K, R>> results) {
        return finder == null ? null : finder.<R>forResults(results);
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public boolean contains(@Nullable Object key) {
        return keys.contains(key);
    }

    @Override
    public Iterator<K> iterator() {
        return keys.iterator();
    }

    @Override
    public Spliterator<K> spliterator() {
        return new KeySpliterator<>(this);
    }

    private static final class KeySpliterator<K> extends Spliterators.AbstractSpliterator<K> {

        private final ResultKeySet<K> owner;
        private final Spliterator<K> keys;

        KeySpliterator(ResultKeySet<K> owner) {
            super(owner.size(), ORDERED | DISTINCT | SIZED);
            this.owner = owner;
            this.keys = owner.keys.spliterator();
        }

        @Override
        public boolean tryAdvance(Consumer<? super K> action) {
            return keys.tryAdvance(action);
        }
    }
}
