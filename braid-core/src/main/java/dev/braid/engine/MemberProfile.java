package dev.braid.engine;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The slots, tags and resources that a member offers to callers. Immutable.
 *
 * <pre>{@code
 * MemberConfigs.harden(config, secret);
 * MemberConfigs.setProfile(config, MemberProfile.ofSlots(64).withTag("eu").withResource("gpu", 2));
 * }</pre>
 */
public final class MemberProfile {

    private final int slots;
    private final SortedSet<String> tags;
    private final SortedMap<String, Long> resources;

    private MemberProfile(int slots, SortedSet<String> tags, SortedMap<String, Long> resources) {
        this.slots = slots;
        this.tags = Collections.unmodifiableSortedSet(tags);
        this.resources = Collections.unmodifiableSortedMap(resources);
    }

    /**
     * Returns a profile with the given number of slots and no tags or resources.
     *
     * @param slots the maximum number of tasks that the member runs concurrently for each call
     * @throws IllegalArgumentException if {@code slots} is less than 1
     */
    public static MemberProfile ofSlots(int slots) {
        if (slots < 1) {
            throw new IllegalArgumentException("MemberProfile.ofSlots(" + slots + "): a member must have at least 1 slot");
        }
        return new MemberProfile(slots, new TreeSet<>(), new TreeMap<>());
    }

    /**
     * Returns this profile with an additional tag, which makes the member eligible for calls that {@linkplain RemoteFanOut#withTag require
     * it}. The member still serves calls that do not require the tag.
     *
     * @throws IllegalArgumentException if the tag is blank
     */
    @CheckReturnValue
    public MemberProfile withTag(String tag) {
        SortedSet<String> all = new TreeSet<>(tags);
        all.add(requireName(tag, "MemberProfile.withTag"));
        return new MemberProfile(slots, all, resources);
    }

    /**
     * Returns this profile with {@code total} units of a resource, shared by the tasks of all calls that
     * {@linkplain RemoteFanOut#withResource require it}. You choose the unit, such as GPUs, licenses or bytes of memory.
     *
     * @throws IllegalArgumentException if the name is blank, or {@code total} is less than 1
     */
    @CheckReturnValue
    public MemberProfile withResource(String name, long total) {
        SortedMap<String, Long> all = new TreeMap<>(resources);
        all.put(requireName(name, "MemberProfile.withResource"), requireAmount(name, total, "MemberProfile.withResource"));
        return new MemberProfile(slots, tags, all);
    }

    static String requireName(String name, String method) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException(method + "(\"" + name + "\"): a name must not be blank");
        }
        return name;
    }

    static long requireAmount(String name, long amount, String method) {
        if (amount < 1) {
            throw new IllegalArgumentException(method + "(\"" + name + "\", " + amount + "): the number must be at least 1");
        }
        return amount;
    }

    /** Returns the maximum number of tasks that the member runs concurrently for each call. */
    public int slots() {
        return slots;
    }

    /** Returns the tags, sorted. */
    public Set<String> tags() {
        return tags;
    }

    /** Returns the member's total amount of each resource, sorted by name. */
    public Map<String, Long> resources() {
        return resources;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MemberProfile profile && slots == profile.slots && tags.equals(profile.tags) && resources.equals(profile.resources);
    }

    @Override
    public int hashCode() {
        return Objects.hash(slots, tags, resources);
    }

    @Override
    public String toString() {
        return "MemberProfile[slots=" + slots + ", tags=" + tags + ", resources=" + resources + "]";
    }
}
