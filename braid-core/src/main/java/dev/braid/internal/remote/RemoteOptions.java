package dev.braid.internal.remote;

import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Need;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options that a policy has only on a cluster.
 *
 * @param scopedValues return the scoped values that go along to tasks
 * @param tags those that a member must have
 * @param resources how much of each resource of its member a task holds
 * @param sharedLimit the permit that a task holds; null if none
 * @param affinity returns the key whose owner runs a task; null if none
 * @param joinTimeoutNanos how long the end of a cancelled task is awaited; negative for as long as its member is not lost
 */
public record RemoteOptions(
        List<Supplier<? extends ScopedValue<?>>> scopedValues,
        List<String> tags,
        SortedMap<String, Long> resources,
        @Nullable Need sharedLimit,
        @Nullable Function<Object, ? extends @Nullable Object> affinity,
        long joinTimeoutNanos) {

    public static final RemoteOptions NONE = new RemoteOptions(List.of(), List.of(), Collections.emptySortedMap(), null, null, -1);

    public RemoteOptions withScopedValue(Supplier<? extends ScopedValue<?>> key) {
        return new RemoteOptions(append(scopedValues, key), tags, resources, sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withTag(String tag) {
        return new RemoteOptions(scopedValues, append(tags, tag), resources, sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withResource(String name, long amount) {
        SortedMap<String, Long> all = new TreeMap<>(resources);
        all.put(name, amount);
        return new RemoteOptions(scopedValues, tags, all, sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withSharedLimit(String name, int limit) {
        return new RemoteOptions(scopedValues, tags, resources, new Need("the shared limit " + name, 1, limit), affinity, joinTimeoutNanos);
    }

    public RemoteOptions withAffinity(Function<Object, ? extends @Nullable Object> key) {
        return new RemoteOptions(scopedValues, tags, resources, sharedLimit, key, joinTimeoutNanos);
    }

    public RemoteOptions withJoinTimeout(long nanos) {
        return new RemoteOptions(scopedValues, tags, resources, sharedLimit, affinity, nanos);
    }

    private static <E> List<E> append(List<E> list, E element) {
        return Stream.concat(list.stream(), Stream.of(element)).toList();
    }

    /** Returns how many tasks of a run can be at members at once. */
    long maxTasks() {
        return sharedLimit == null ? Long.MAX_VALUE : sharedLimit.total();
    }

    /** Returns the names of the resources and the limit that a task holds. */
    List<String> held() {
        List<String> names = new ArrayList<>(resources.keySet().stream().map(RemoteOptions::resourceName).toList());
        if (sharedLimit != null) {
            names.add(sharedLimit.name());
        }
        return names;
    }

    private static String resourceName(String name) {
        return "the resource " + name;
    }

    /** Returns the resources of a task at a member that lacks none. */
    List<Need> needsIn(Event.Offer offer) {
        return resources.entrySet().stream()
                .map(need -> new Need(resourceName(need.getKey()), need.getValue(), offer.resources().getOrDefault(need.getKey(), 0L)))
                .toList();
    }

    /** Returns what a member lacks, as the rest of a sentence that begins with it; null if nothing. */
    @Nullable String missingIn(Event.Offer offer) {
        if (tags.isEmpty() && resources.isEmpty()) {
            return null;
        }
        for (String tag : tags) {
            if (!offer.tags().contains(tag)) {
                return "does not have the tag " + tag;
            }
        }
        for (Map.Entry<String, Long> need : resources.entrySet()) {
            long total = offer.resources().getOrDefault(need.getKey(), 0L);
            if (total < need.getValue()) {
                return "has " + total + " of " + resourceName(need.getKey()) + ", and a task needs " + need.getValue();
            }
        }
        return null;
    }
}
