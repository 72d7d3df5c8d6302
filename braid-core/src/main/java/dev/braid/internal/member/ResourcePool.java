package dev.braid.internal.member;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.wire.Need;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Manages the reservations of all callers on one member. Reservations are granted in arrival order: a queued reservation blocks later
 * reservations that need the same resource. This keeps small reservations from starving a large one. If holders specify different totals
 * for a resource, the smallest applies. Thread-safe.
 */
final class ResourcePool {

    /** A set of resource requirements that are granted atomically. */
    static final class Reservation {

        private final List<Need> needs;
        private final Runnable onGranted;

        Reservation(List<Need> needs, Runnable onGranted) {
            this.needs = needs;
            this.onGranted = onGranted;
        }
    }

    @GuardedBy("this")
    private final Set<Reservation> waiting = new LinkedHashSet<>();

    /** The waiting reservations that later reservations may overtake. */
    @GuardedBy("this")
    private final Set<Reservation> standby = new HashSet<>();

    @GuardedBy("this")
    private final Set<Reservation> granted = new HashSet<>();

    /** The amounts currently held, keyed by resource name and then by the total that the holders specified. */
    @GuardedBy("this")
    private final Map<String, Map<Long, Long>> held = new HashMap<>();

    /** Queues a reservation. Returns an action that reports any resulting grants. The action must be run with no lock held. */
    synchronized Runnable add(Reservation reservation) {
        waiting.add(reservation);
        return grantWaiting();
    }

    /** Queues a reservation that later reservations may overtake. Like {@link #add}, returns an action that reports the grants. */
    synchronized Runnable addStandby(Reservation reservation) {
        standby.add(reservation);
        return add(reservation);
    }

    /** Grants a reservation, even if that exceeds the totals. Like {@link #add}, returns an action that reports the grant. */
    synchronized Runnable grant(Reservation reservation) {
        granted.add(reservation);
        for (Need need : reservation.needs) {
            addHeld(need, need.amount());
        }
        return reservation.onGranted;
    }

    /** Removes a reservation, whether granted or waiting. Like {@link #add}, returns an action that reports any resulting grants. */
    synchronized Runnable remove(Reservation reservation) {
        waiting.remove(reservation);
        standby.remove(reservation);
        if (granted.remove(reservation)) {
            for (Need need : reservation.needs) {
                addHeld(need, -need.amount());
            }
        }
        return grantWaiting();
    }

    /** Returns the total that a current holder specified for the same resource, if that total differs from the total in {@code need}. */
    synchronized Optional<Long> conflictingTotal(Need need) {
        return held.getOrDefault(need.name(), Map.of()).keySet().stream().filter(total -> total != need.total()).findAny();
    }

    @GuardedBy("this")
    private void addHeld(Need need, long amount) {
        Map<Long, Long> byTotal = held.computeIfAbsent(need.name(), _ -> new HashMap<>());
        byTotal.merge(need.total(), amount, (sum, more) -> sum + more == 0 ? null : sum + more);
        if (byTotal.isEmpty()) {
            held.remove(need.name());
        }
    }

    @GuardedBy("this")
    private Runnable grantWaiting() {
        List<Runnable> reports = new ArrayList<>();
        Set<String> awaited = new HashSet<>();
        for (Reservation next : List.copyOf(waiting)) {
            if (next.needs.stream().allMatch(need -> !awaited.contains(need.name()) && hasRoomFor(need))) {
                waiting.remove(next);
                reports.add(grant(next));
            } else if (!standby.contains(next)) {
                next.needs.forEach(need -> awaited.add(need.name()));
            }
        }
        return () -> reports.forEach(Runnable::run);
    }

    private synchronized boolean hasRoomFor(Need need) {
        long total = need.total();
        long used = 0;
        for (Map.Entry<Long, Long> holders : held.getOrDefault(need.name(), Map.of()).entrySet()) {
            total = Math.min(total, holders.getKey());
            used += holders.getValue();
        }
        return need.amount() <= total - used;
    }
}
