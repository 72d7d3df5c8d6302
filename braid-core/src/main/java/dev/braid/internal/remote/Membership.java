package dev.braid.internal.remote;

import dev.braid.internal.host.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current link to each member, along with indexes so that calls need not scan all links. Used under the lock of the
 * {@link Cluster}.
 */
final class Membership {

    /** How long tasks are reserved for a member that has not responded yet. A JVM may need a second for its first response. */
    private static final long FIRST_RESPONSE_NANOS = 2_000_000_000;

    /** The maximum number of unused groups that are kept up to date for later calls. */
    private static final int MAX_IDLE_GROUPS = 8;

    /** The part of a link's state that determines which tasks the member may receive. */
    private record Availability(
            boolean isUsable, boolean isUnknown, boolean isNew, boolean hasFailed, boolean isSilent, boolean isDefective) {}

    private final AwakeClock clock;
    private final Host host;
    private final Map<String, MemberLink> links = new LinkedHashMap<>();
    private final Map<MemberLink, Availability> availability = new HashMap<>();
    private final SequencedMap<Requirements, MemberGroup> groups = new LinkedHashMap<>(); // least recently used first
    private final Map<Class<?>, Map<List<String>, OutlierDetector>> outliers = new WeakHashMap<>(); // by function and tags
    private final Set<MemberLink> newcomers = new HashSet<>();
    private final Set<MemberLink> unavailable = new LinkedHashSet<>();
    private final Set<MemberLink> withPendingWork = new HashSet<>();
    private long version;
    private long generation;
    private long newestUsable; // the highest generation of any link that has accepted tasks

    Membership(AwakeClock clock, Host host) {
        this.clock = clock;
        this.host = host;
    }

    Collection<MemberLink> links() {
        return links.values();
    }

    @Nullable MemberLink get(String member) {
        return links.get(member);
    }

    boolean contains(MemberLink link) {
        return availability.containsKey(link);
    }

    /** Returns a number that changes whenever a member joins, leaves, or changes its availability. */
    long version() {
        return version;
    }

    /** Returns the number of links that have been lost so far. A new link belongs to the current generation. */
    long generation() {
        return generation;
    }

    /** Returns whether a member has joined or rejoined in generation {@code first} or later. */
    boolean hasGainedMemberSince(long first) {
        return newestUsable >= first;
    }

    /** Returns the members whose first response is expected shortly. */
    Set<MemberLink> newcomers() {
        return newcomers;
    }

    /** Returns the members that are not accepting tasks or are not responding. */
    Set<MemberLink> unavailable() {
        return unavailable;
    }

    /** Returns whether any member {@linkplain MemberLink#hasPendingWork may still hold tasks or reservations} for this caller. */
    boolean hasPendingWork() {
        return !withPendingWork.isEmpty();
    }

    /** Returns whether the member fails to meet the requirements of some active run. */
    boolean isExcludedFromRun(MemberLink link) {
        for (MemberGroup group : groups.values()) {
            if (group.runCount > 0 && group.excluded().contains(link)) {
                return true;
            }
        }
        return false;
    }

    MemberGroup groupFor(Requirements requirements) {
        MemberGroup group = groups.get(requirements);
        if (group == null) {
            group = new MemberGroup(requirements);
            shuffled(links.values()).forEach(group::update);
        }
        groups.putLast(requirements, group);
        if (groups.size() > MAX_IDLE_GROUPS) {
            groups.reversed().entrySet().stream()
                    .filter(entry -> entry.getValue().runCount == 0)
                    .skip(MAX_IDLE_GROUPS)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(groups::remove);
        }
        return group;
    }

    /**
     * Returns the outlier detector for this combination of function and tags. Failure rates are comparable only between members that do the
     * same work.
     */
    OutlierDetector outliersOf(Class<?> function, List<String> tags) {
        return outliers.computeIfAbsent(function, _ -> new HashMap<>()).computeIfAbsent(tags, _ -> new OutlierDetector(clock));
    }

    /** Returns a shuffled copy. All callers see the members in the same order, and would otherwise all start with the oldest member. */
    <E> List<E> shuffled(Collection<E> members) {
        List<E> copy = new ArrayList<>(members);
        Collections.shuffle(copy, host.random());
        return copy;
    }

    /** Adds a link, replacing any earlier link to the same member. */
    void put(MemberLink link) {
        MemberLink old = links.put(link.member, link);
        if (old != null) {
            remove(old);
        }
        link.generation = generation;
        updateAvailability(link);
    }

    void remove(MemberLink link) {
        links.remove(link.member, link);
        availability.remove(link);
        List.of(newcomers, unavailable, withPendingWork).forEach(index -> index.remove(link));
        groups.values().forEach(group -> group.remove(link));
        forgetFailures(link);
        generation++;
        version++;
    }

    /** Called for a current link after a response, a failed request, or a tick. */
    void updateAvailability(MemberLink link) {
        boolean isNew = link.isUnknown() && !link.hasFailed && clock.now() - link.since < FIRST_RESPONSE_NANOS;
        var now = new Availability(
                link.isUsable(), link.isUnknown(), isNew, link.hasFailed, link.connection.isMissingResponse(), link.defect != null);
        if (!now.equals(availability.put(link, now))) {
            version++;
            index(newcomers, link, _ -> now.isNew);
            index(unavailable, link, _ -> !now.isUsable || now.isSilent || now.isDefective);
            updateLoad(link);
            if (now.isUsable) {
                newestUsable = Math.max(newestUsable, link.generation);
                link.availableSince = clock.hostTime();
            } else {
                forgetFailures(link);
            }
        }
    }

    /** Called when the tasks or reservations on a member have changed. */
    void updateLoad(MemberLink link) {
        if (contains(link)) {
            index(withPendingWork, link, MemberLink::hasPendingWork);
            for (MemberGroup group : groups.values()) {
                group.update(link);
            }
        }
    }

    private void forgetFailures(MemberLink link) {
        outliers.values().forEach(byTags -> byTags.values().forEach(detector -> detector.forget(link)));
    }

    private static void index(Set<MemberLink> index, MemberLink link, Predicate<MemberLink> belongs) {
        if (belongs.test(link)) {
            index.add(link);
        } else {
            index.remove(link);
        }
    }

    @Override
    public String toString() {
        return "members " + links.keySet();
    }
}
