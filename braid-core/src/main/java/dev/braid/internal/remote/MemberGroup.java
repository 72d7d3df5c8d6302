package dev.braid.internal.remote;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;

/**
 * The members that accept tasks and meet the same {@link Requirements}, indexed by load. Runs share a group and it is updated one member
 * at a time, so neither a call nor a task has to look at every member. Used under the lock of the {@link Cluster}.
 */
final class MemberGroup {

    /** A member's place in the index. Equal loads are ordered by {@code turn}, which makes idle members take turns. */
    private record Rank(double load, long turn, int slots) implements Comparable<Rank> {

        @Override
        public int compareTo(Rank other) {
            return load == other.load ? Long.compare(turn, other.turn) : Double.compare(load, other.load);
        }
    }

    private final Requirements requirements;
    private final AwakeClock clock;
    private final Map<MemberLink, Rank> ranks = new HashMap<>();
    private final SortedMap<Rank, MemberLink> byLoad = new TreeMap<>();
    private final RandomSet<MemberLink> all = new RandomSet<>();
    private final RandomSet<MemberLink> withFreeSlot = new RandomSet<>();
    private final Map<Integer, Integer> countBySlots = new HashMap<>();
    private final Set<MemberLink> excluded = new LinkedHashSet<>();
    private final Map<Class<?>, OutlierDetector> outliers = new WeakHashMap<>(); // by the class of the function
    private long nextTurn;

    /** How many started runs use this group. */
    int runCount;

    MemberGroup(Requirements requirements, AwakeClock clock) {
        this.clock = clock;
        this.requirements = requirements;
    }

    /** Adds, moves or excludes a member according to its current state. It goes behind all members with the same load. */
    void update(MemberLink link) {
        if (!link.isUsable() || link.reasonAgainst(requirements) != null) {
            remove(link);
            excluded.add(link);
            return;
        }
        Rank old = ranks.get(link);
        var rank = new Rank(link.ownLoad(), nextTurn++, old == null ? link.slotsFor(requirements) : old.slots);
        if (old == null) {
            excluded.remove(link);
            all.add(link);
            countBySlots.merge(rank.slots, 1, Integer::sum);
        } else {
            byLoad.remove(old);
        }
        ranks.put(link, rank);
        byLoad.put(rank, link);
        if (link.totalLoad() <= 1) {
            withFreeSlot.add(link);
        } else {
            withFreeSlot.remove(link);
        }
    }

    void remove(MemberLink link) {
        excluded.remove(link);
        Rank rank = ranks.remove(link);
        if (rank != null) {
            byLoad.remove(rank);
            all.remove(link);
            withFreeSlot.remove(link);
            countBySlots.computeIfPresent(rank.slots, (_, count) -> count == 1 ? null : count - 1);
            outliers.values().forEach(detector -> detector.forget(link));
        }
    }

    int size() {
        return ranks.size();
    }

    /** Returns the members in ascending order of this caller's own load. */
    Collection<MemberLink> byLoad() {
        return byLoad.values();
    }

    /** Returns a random member, if possible one with a slot that no caller uses. The group must not be empty. */
    MemberLink draw(RandomGenerator random) {
        return (withFreeSlot.isEmpty() ? all : withFreeSlot).draw(random);
    }

    /** Returns the cluster's other members. */
    Set<MemberLink> excluded() {
        return excluded;
    }

    /** Returns the {@linkplain MemberLink#slotsFor usable slots} of a member; 0 if it is not in this group. */
    int slotsOf(MemberLink link) {
        Rank rank = ranks.get(link);
        return rank == null ? 0 : rank.slots;
    }

    /** Sums a function of the usable slots over all members. */
    long sum(IntToLongFunction ofSlots) {
        long sum = 0;
        for (Map.Entry<Integer, Integer> members : countBySlots.entrySet()) {
            sum += members.getValue() * ofSlots.applyAsLong(members.getKey());
        }
        return sum;
    }

    /** Returns the detector for a function. Failure rates are comparable only between members that do the same work. */
    OutlierDetector outliersOf(Class<?> function) {
        return outliers.computeIfAbsent(function, _ -> new OutlierDetector(clock));
    }
}
