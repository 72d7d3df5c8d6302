package dev.braid.internal.member;

import dev.braid.internal.wire.Need;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The reservations of all callers at one member. They are granted in the order of their arrival: one that waits holds back the later ones that
 * need the same, so that small ones cannot starve it. Thread-safe.
 */
final class ResourcePool {

    /** Needs that are taken together. */
    static final class Reservation {

        private final List<Need> needs;
        private final Runnable onGranted;

        Reservation(List<Need> needs, Runnable onGranted) {
            this.needs = needs;
            this.onGranted = onGranted;
        }
    }

    // All guarded by this.
    private final Set<Reservation> waiting = new LinkedHashSet<>();
    private final Set<Reservation> granted = new HashSet<>();
    private final Map<String, Long> held = new HashMap<>();

    /** Adds a reservation. Returns an action that reports the grants, to be run without any lock. */
    synchronized Runnable add(Reservation reservation) {
        waiting.add(reservation);
        return serve();
    }

    /** Grants a reservation, even beyond the totals. Returns as {@link #add} does. */
    synchronized Runnable grant(Reservation reservation) {
        granted.add(reservation);
        reservation.needs.forEach(need -> held.merge(need.name(), need.amount(), Long::sum));
        return reservation.onGranted;
    }

    /** Ends a reservation, granted or not. Returns as {@link #add} does. */
    synchronized Runnable remove(Reservation reservation) {
        waiting.remove(reservation);
        if (granted.remove(reservation)) {
            reservation.needs.forEach(need -> held.computeIfPresent(need.name(), (_, sum) -> sum == need.amount() ? null : sum - need.amount()));
        }
        return serve();
    }

    private Runnable serve() {
        List<Runnable> reports = new ArrayList<>();
        Set<String> awaited = new HashSet<>();
        for (Reservation next : List.copyOf(waiting)) {
            if (next.needs.stream().allMatch(need -> !awaited.contains(need.name()) && hasRoomFor(need))) {
                waiting.remove(next);
                reports.add(grant(next));
            } else {
                next.needs.forEach(need -> awaited.add(need.name()));
            }
        }
        return () -> reports.forEach(Runnable::run);
    }

    private boolean hasRoomFor(Need need) {
        return need.amount() <= need.total() - held.getOrDefault(need.name(), 0L);
    }
}
