package dev.braid.internal.form;

import dev.braid.internal.context.SafeText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds results by the keys of a map whose key comparison is unknown, such as a wrapper around a case-insensitive map.
 *
 * <p>A key in the result index is found without that map. For any other key, only the map knows which of its own keys is meant, and it has
 * no method that returns that key. So this class gets the value from the map, and searches the map's entries for the key of that value. It
 * searches the current entries and not a copy, because the map may have changed. A key added after the call then resolves to itself and has
 * no result.
 */
final class ForeignKeyFinder<K, V> implements ResultMap.Finder<K, V> {

    private final Map<?, ?> tasks;
    private final Map<K, V> index;

    /** The map's keys that have no result, such as the keys of failed tasks. Looking them up needs no search. */
    private final Set<@Nullable Object> keysWithoutResult = new HashSet<>();

    /**
     * Creates a finder.
     *
     * @param tasks the user's map
     * @param index finds values at least by the key objects of that map
     */
    ForeignKeyFinder(Map<?, ?> tasks, Map<K, V> index) {
        this.tasks = tasks;
        this.index = index;
        if (tasks.size() != index.size()) {
            tasks.forEach((key, _) -> {
                if (!index.containsKey(key)) {
                    keysWithoutResult.add(key);
                }
            });
        }
    }

    @Override
    public @Nullable V find(@Nullable Object key) {
        V found = index.get(key);
        // containsKey() comes before get(), because some maps create a value for any key.
        if (found != null || keysWithoutResult.contains(key) || !tasks.containsKey(key)) {
            return found;
        }
        List<@Nullable Object> candidates = keysOf(tasks.get(key));
        if (candidates.stream().anyMatch(own -> isSameKey(own, key)) || candidates.stream().noneMatch(index::containsKey)) {
            return null; // the map's own key has no result
        }
        if (candidates.size() > 1) {
            candidates.removeIf(candidate -> !isSameText(candidate, key));
            if (candidates.size() != 1) {
                throw new IllegalStateException("the map of tasks has the same task under several keys, and " + SafeText.of(key)
                        + " may mean any of them; ask for a key exactly as it is in that map");
            }
        }
        return index.get(candidates.getFirst());
    }

    private List<@Nullable Object> keysOf(@Nullable Object task) {
        List<@Nullable Object> keys = new ArrayList<>(1);
        tasks.forEach((key, value) -> { // unlike an iterator, forEach takes the lock of a synchronized map
            if (value == task) {
                keys.add(key);
            }
        });
        return keys;
    }

    /** Compares two keys the way the index does. */
    @SuppressWarnings("unchecked") // the map of tasks has accepted both
    private boolean isSameKey(@Nullable Object one, @Nullable Object other) {
        if (!(index instanceof SortedMap<K, V> sorted)) {
            return Objects.equals(one, other);
        }
        Set<K> single = new TreeSet<>(sorted.comparator());
        single.add((K) one);
        return single.contains(other);
    }

    private static boolean isSameText(@Nullable Object one, @Nullable Object other) {
        return one instanceof String text && other instanceof String asked && text.equalsIgnoreCase(asked);
    }
}
