package dev.braid.verification.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which failures can be explained by a history's faults. Times are on the journal's clock. Slow links and full disks do not
 * count as lost contact.
 */
final class FaultTimeline {

    /** How long a fault's effects can last after the fault has ended. This is the time that both sides need to declare each other lost. */
    private static final long AFTERMATH_NANOS = 13_000_000_000L;

    /**
     * The tolerance for a fault's start time. The testbed injects faults only at its next polling step, and it notices a node's death with
     * some delay.
     */
    private static final long START_TOLERANCE_NANOS = 1_000_000_000;

    private static final long NEVER = Long.MAX_VALUE / 2;

    /**
     * An interval during which a caller may be unable to reach a member.
     *
     * @param caller the affected calling node, or an empty string for all nodes
     * @param member the affected member, or an empty string for all members
     * @param kind the fault, or null if the member is down or missing from the caller's view of the cluster
     */
    private record Disruption(String caller, String member, Fault.@Nullable Kind kind, long from, long until) {

        boolean affects(String node, String other) {
            return (caller.isEmpty() || caller.equals(node)) && (member.isEmpty() || member.equals(other));
        }

        boolean overlaps(long start, long end) {
            // After an outage, TCP's retransmission backoff can stall a connection for about as long as the outage lasted.
            boolean breaksConnections = kind != null && kind != Fault.Kind.FULL_HEAP;
            return from - START_TOLERANCE_NANOS <= end && start <= until + AFTERMATH_NANOS + (breaksConnections ? until - from : 0);
        }
    }

    private final List<Disruption> troubles = new ArrayList<>();
    private final List<Disruption> deadly = new ArrayList<>(); // faults that may kill a node; the member field identifies that node
    private final List<Disruption> slowLinks = new ArrayList<>();

    FaultTimeline(History history, long start, List<Entry> journal) {
        for (Fault fault : history.faults()) {
            add(fault, start + fault.from() * 1_000_000, start + fault.until() * 1_000_000);
        }
        for (String member : Node.MEMBERS) {
            List<Entry> own = journal.stream().filter(entry -> entry.node().equals(member)).toList();
            addAbsences("", member,
                    own.stream().filter(entry -> entry.type() == Entry.Type.DOWN || entry.type() == Entry.Type.VIEW).toList());
            for (String node : Node.ALL) {
                addAbsences(node, member,
                        journal.stream().filter(entry -> entry.node().equals(node) && entry.type() == Entry.Type.VIEW).toList());
            }
        }
    }

    private void add(Fault fault, long from, long until) {
        if (Set.of(Fault.Kind.KILL, Fault.Kind.RESTART, Fault.Kind.FULL_HEAP).contains(fault.kind())) {
            deadly.add(new Disruption("", fault.node(), fault.kind(), from, until));
        } else if (fault.kind() == Fault.Kind.POISON) {
            Node.MEMBERS.forEach(member -> deadly.add(new Disruption("", member, fault.kind(), from, until)));
        }
        switch (fault.kind()) {
            case PAUSE, FULL_HEAP -> {
                troubles.add(new Disruption(fault.node(), "", fault.kind(), from, until));
                troubles.add(new Disruption("", fault.node(), fault.kind(), from, until));
            }
            case SLOW_LINK -> slowLinks.add(new Disruption("", fault.node(), fault.kind(), from, until));
            case KILL, RESTART -> troubles.add(new Disruption("", fault.node(), fault.kind(), from, until));
            default -> fault.brokenRoutes().forEach(route -> {
                troubles.add(new Disruption(route.from(), route.to(), fault.kind(), from, until));
                troubles.add(new Disruption(route.to(), route.from(), fault.kind(), from, until));
            });
        }
    }

    /**
     * Adds a disruption for each interval during which the member is absent. An absence lasts from a journal entry that omits the member
     * until the next entry that lists the member.
     */
    private void addAbsences(String caller, String member, List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            if (!entries.get(i).words().contains(member)) {
                troubles.add(new Disruption(
                        caller, member, null, entries.get(i).time(), i + 1 < entries.size() ? entries.get(i + 1).time() : NEVER));
            }
        }
    }

    /** Returns whether callers on {@code node} may have lost contact with {@code member} during the given interval. */
    boolean mayHaveLostContact(String node, String member, long from, long until) {
        return troubles.stream().anyMatch(trouble -> trouble.affects(node, member) && trouble.overlaps(from, until));
    }

    /**
     * Returns whether {@code node} had reason to consider {@code member} lost during the given interval. A pause of {@code node} itself is
     * not a valid reason.
     */
    boolean mayConsiderLost(String node, String member, long from, long until) {
        return troubles.stream()
                .filter(trouble -> !(trouble.kind == Fault.Kind.PAUSE && trouble.member.isEmpty()))
                .anyMatch(trouble -> trouble.affects(node, member) && trouble.overlaps(from, until));
    }

    /** Returns whether a message from {@code node} that reaches {@code member} at this time may have been delayed. */
    boolean delays(String node, String member, long time) {
        return mayHaveLostContact(node, member, time, time) || hasSlowLink(node, time) || hasSlowLink(member, time);
    }

    /** Returns whether an injected fault can explain the node's death at the given time. */
    boolean explainsDeath(String node, long time) {
        return deadly.stream().anyMatch(trouble -> trouble.member.equals(node) && trouble.from - START_TOLERANCE_NANOS <= time);
    }

    boolean isCalm(long from, long until) {
        return troubles.stream().noneMatch(trouble -> trouble.overlaps(from, until));
    }

    boolean hasFullHeap(String node, long from, long until) {
        return troubles.stream()
                .anyMatch(trouble -> trouble.kind == Fault.Kind.FULL_HEAP && trouble.member.equals(node) && trouble.overlaps(from, until));
    }

    boolean hasSlowLink(String node, long time) {
        return slowLinks.stream().anyMatch(trouble -> trouble.member.equals(node) && trouble.overlaps(time, time));
    }

    /** Returns the total time for which the node was paused. */
    long totalPauseNanos(String node) {
        return troubles.stream()
                .filter(trouble -> trouble.kind == Fault.Kind.PAUSE && trouble.member.equals(node))
                .mapToLong(trouble -> trouble.until - trouble.from)
                .sum();
    }
}
