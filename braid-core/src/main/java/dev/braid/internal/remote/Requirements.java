package dev.braid.internal.remote;

import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Need;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tags and resources that a member must offer to execute a run's tasks.
 *
 * @param resources how much of each resource a task holds
 */
public record Requirements(List<String> tags, SortedMap<String, Long> resources) {

    static final Requirements NONE = new Requirements(List.of(), Collections.emptySortedMap());

    Requirements withTag(String tag) {
        return new Requirements(Stream.concat(tags.stream(), Stream.of(tag)).toList(), resources);
    }

    Requirements withResource(String name, long amount) {
        SortedMap<String, Long> all = new TreeMap<>(resources);
        all.put(name, amount);
        return new Requirements(tags, all);
    }

    List<String> resourceNames() {
        return resources.keySet().stream().map(Requirements::resourceName).toList();
    }

    private static String resourceName(String name) {
        return "the resource " + name;
    }

    /** Returns the resources that one task must reserve on a member. The member's offer must meet these requirements. */
    List<Need> needsIn(Event.Offer offer) {
        return resources.entrySet().stream()
                .map(need -> new Need(resourceName(need.getKey()), need.getValue(), offer.resources().getOrDefault(need.getKey(), 0L)))
                .toList();
    }

    /** Returns a phrase such as "does not have the tag gpu" to append to the member's name, or null if all requirements are met. */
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
                return "has " + total + " of " + resourceName(need.getKey()) + ", but a task needs " + need.getValue();
            }
        }
        return null;
    }
}
