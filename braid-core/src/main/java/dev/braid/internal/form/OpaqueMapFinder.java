package dev.braid.internal.form;

import dev.braid.internal.text.ElementText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Looks up results by key when it is unknown how the input map compares keys, as with a wrapper around a case-insensitive map.
 *
 * <p>The results are indexed by the comparison that the map appears to use. A key in that index is found without consulting the map. For
 * any other key, only the map knows which of its own keys matches, and no map method returns the matching key. So this class gets the value
 * from the map, and searches the map's entries for the key of that value. The search uses the current entries rather than a copy, because
 * the map may have changed. A key added after the call then resolves to itself and has no result.
 *
 * <p>If such a key were removed during the search, it would resolve to another key with the same value. The search therefore holds the
 * map's lock. A concurrent map has no such lock, and is never searched.
 */
final class OpaqueMapFinder<K, R extends @Nullable Object> implements ResultMap.Finder<K, R> {

    private final Map<?, ?> tasks;
    private final Map<K, Map.Entry<K, R>> index;

    /** The map's keys that have no result, such as the keys of failed tasks. Looking them up needs no search. */
    private final Set<@Nullable Object> keysWithoutResult = new HashSet<>();

    /**
     * Creates a finder for the results of a call whose input was {@code input}. The input is either {@code tasks} itself or, for a chained
     * call, the index of the previous call's results.
     */
    private OpaqueMapFinder(Map<?, ?> tasks, Map<?, ?> input, Map<K, Map.Entry<K, R>> index) {
        this.tasks = tasks;
        this.index = index;
        if (input.size() != index.size()) {
            input.forEach((key, _) -> {
                if (!index.containsKey(key)) {
                    keysWithoutResult.add(key);
                }
            });
        }
    }

    static <K, R extends @Nullable Object> ResultMap.Finder<K, R> of(Map<? extends K, ?> tasks, List<Map.Entry<K, R>> results) {
        Map<K, Map.Entry<K, R>> index = ResultMap.index(emptyMapLike(tasks, results), results);
        if (index.size() < results.size()) { // the input map distinguishes keys that the inferred comparison treats as equal
            index = ResultMap.index(new HashMap<>(), results);
        }
        if (index.size() < results.size()) {
            index = ResultMap.index(new IdentityHashMap<>(), results);
        }
        return tasks.keySet().spliterator().hasCharacteristics(Spliterator.CONCURRENT)
                ? new ResultMap.IndexFinder<K, R>(index)
                : new OpaqueMapFinder<K, R>(tasks, tasks, index);
    }

    /**
     * Returns an empty map with the key comparison that {@code tasks} appears to use. A wrapper hides the fact that a map is sorted, but
     * the wrapper's key spliterator reveals the comparator.
     */
    @SuppressWarnings("unchecked") // the comparator accepts the existing keys
    private static <K, V> Map<K, V> emptyMapLike(Map<? extends K, ?> tasks, List<? extends Map.Entry<K, ?>> results) {
        Spliterator<K> keys = (Spliterator<K>) tasks.keySet().spliterator();
        if (keys.hasCharacteristics(Spliterator.SORTED)) {
            return new TreeMap<>(keys.getComparator());
        }
        return ignoresCase(tasks, results) ? new TreeMap<>((Comparator<K>) String.CASE_INSENSITIVE_ORDER) : new HashMap<>();
    }

    /**
     * Returns whether the map appears to be case-insensitive: the keys are strings, and lookups succeed even if a key's case is changed.
     */
    private static boolean ignoresCase(Map<?, ?> tasks, List<? extends Map.Entry<?, ?>> results) {
        Set<String> variants = new HashSet<>();
        for (Map.Entry<?, ?> result : results) {
            if (!(result.getKey() instanceof String key)) {
                return false;
            }
            String upper = key.toUpperCase(Locale.ROOT);
            String variant = upper.equals(key) ? key.toLowerCase(Locale.ROOT) : upper;
            if (!tasks.containsKey(variant)) {
                return false;
            }
            if (!variant.equals(key)) {
                variants.add(variant);
            }
        }
        return !variants.isEmpty() && Arrays.stream(tasks.keySet().toArray()).noneMatch(variants::contains);
    }

    @Override
    public <S extends @Nullable Object> ResultMap.Finder<K, S> forResults(List<Map.Entry<K, S>> results) {
        var next = new OpaqueMapFinder<K, S>(tasks, index, ResultMap.<K, S>indexLike(index, results));
        next.keysWithoutResult.addAll(keysWithoutResult);
        return next;
    }

    @Override
    public Map.@Nullable Entry<K, R> find(@Nullable Object key) {
        Map.Entry<K, R> found = index.get(key);
        if (found != null || keysWithoutResult.contains(key)) {
            return found;
        }
        List<@Nullable Object> candidates = keysWithValueOf(key);
        if (candidates.stream().anyMatch(own -> isSameKey(own, key)) || candidates.stream().noneMatch(index::containsKey)) {
            return null; // the matching key in the input map has no result
        }
        if (candidates.size() > 1) {
            candidates.removeIf(candidate -> !isSameText(candidate, key));
            if (candidates.size() != 1) {
                throw new IllegalStateException("the map of tasks has the same task under several keys, and the given key"
                        + ElementText.asideOf(key) + " could match any of them; use the key exactly as it appears in that map");
            }
        }
        return index.get(candidates.getFirst());
    }

    private List<@Nullable Object> keysWithValueOf(@Nullable Object key) {
        List<@Nullable Object> keys = new ArrayList<>();
        synchronized (tasks) {
            if (tasks.containsKey(key)) { // check before calling get(), because some maps create a value for any key
                Object task = tasks.get(key);
                tasks.forEach((own, value) -> {
                    if (value == task) {
                        keys.add(own);
                    }
                });
            }
        }
        return keys;
    }

    /** Compares two keys the way the index does. */
    @SuppressWarnings("unchecked") // the input map has accepted both keys
    private boolean isSameKey(@Nullable Object one, @Nullable Object other) {
        if (!(index instanceof SortedMap<K, ?> sorted)) {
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
