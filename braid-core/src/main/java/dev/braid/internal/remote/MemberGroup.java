package dev.braid.internal.remote;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;

/**
 * The members that accept tasks and meet the same {@link Requirements}, indexed by load. A group is shared between runs and is updated one
 * member at a time, so neither a call nor a task has to look at every member. Used under the lock of the {@link Cluster}.
 */
final class MemberGroup {

    /** A member's sort key in the index. Ties in load are broken by {@code turn}, so idle members are used round-robin. */
    private record Rank(double load, long turn, int slots) implements Comparable<Rank> {

        @Override
        public int compareTo(Rank other) {
            return load == other.load ? Long.compare(turn, other.turn) : Double.compare(load, other.load);
        }
    }

    private final Requirements requirements;
    private final Map<MemberLink, Rank> ranks = new HashMap<>();
    private final SortedMap<Rank, MemberLink> byLoad = new TreeMap<>();
    private final IndexedSet<MemberLink> all = new IndexedSet<>();
    private final IndexedSet<MemberLink> withFreeSlot = new IndexedSet<>();
    private final Map<Integer, Integer> countBySlots = new HashMap<>();
    private final Set<MemberLink> excluded = new LinkedHashSet<>();
    private long nextTurn;

    /** How many started runs use this group. */
    int runCount;

    MemberGroup(Requirements requirements) {
        this.requirements = requirements;
    }

    /** Adds, moves or excludes a member according to its current state. */
    void update(MemberLink link) {
        if (!link.isUsable() || link.reasonAgainst(requirements) != null) {
            remove(link);
            excluded.add(link);
            return;
        }
        Rank old = ranks.get(link);
        if (old == null) {
            excluded.remove(link);
            all.add(link);
            int slots = link.slotsFor(requirements);
            countBySlots.merge(slots, 1, Integer::sum);
            rank(link, slots);
        } else if (old.load != link.ownLoad()) {
            rank(link, old.slots);
        }
        if (link.totalLoad() <= 1) {
            withFreeSlot.add(link);
        } else {
            withFreeSlot.remove(link);
        }
    }

    /** Moves a member behind all others with the same load. */
    void endTurn(MemberLink link) {
        rank(link, slotsOf(link));
    }

    private void rank(MemberLink link, int slots) {
        var rank = new Rank(link.ownLoad(), nextTurn++, slots);
        Rank old = ranks.put(link, rank);
        if (old != null) {
            byLoad.remove(old);
        }
        byLoad.put(rank, link);
    }

    void remove(MemberLink link) {
        excluded.remove(link);
        Rank rank = ranks.remove(link);
        if (rank != null) {
            byLoad.remove(rank);
            all.remove(link);
            withFreeSlot.remove(link);
            countBySlots.computeIfPresent(rank.slots, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    int size() {
        return ranks.size();
    }

    /** Returns the members in ascending order of load, counting only the load from this caller. */
    Collection<MemberLink> byLoad() {
        return byLoad.values();
    }

    /** Returns a random member, preferring members with a slot that no caller is using. The group must not be empty. */
    MemberLink draw(RandomGenerator random) {
        return (withFreeSlot.isEmpty() ? all : withFreeSlot).at(random.nextInt());
    }

    /**
     * Returns the member at the given position. The members form a ring whose order does not depend on load. The group must not be empty.
     */
    MemberLink at(int position) {
        return all.at(position);
    }

    /** Returns the members of the cluster that are not in this group. */
    Set<MemberLink> excluded() {
        return excluded;
    }

    /** Returns the {@linkplain MemberLink#slotsFor usable slots} of a member; 0 if the member is not in this group. */
    int slotsOf(MemberLink link) {
        Rank rank = ranks.get(link);
        return rank == null ? 0 : rank.slots;
    }

    /** Applies {@code ofSlots} to each member's usable slot count, and returns the sum. */
    long sum(IntToLongFunction ofSlots) {
        long sum = 0;
        for (Map.Entry<Integer, Integer> members : countBySlots.entrySet()) {
            sum += members.getValue() * ofSlots.applyAsLong(members.getKey());
        }
        return sum;
    }
}
