package dev.braid.verification.chaos;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One fault of a history.
 *
 * @param other the second node of a broken link; otherwise {@code node} again
 * @param from milliseconds since the history began
 */
record Fault(Kind kind, String node, String other, long from, long until) {

    enum Kind {

        /** By SIGKILL; the node starts again at the end. */
        KILL,

        /** A member drains, leaves and starts again. */
        RESTART,
        PAUSE,
        SLOW_LINK,

        /** Packets from one node to another are lost. */
        BROKEN_LINK,

        /** A member reaches no other member; clients reach both sides. */
        SPLIT_MEMBERS,

        /** A client reaches no member. */
        SPLIT_CALLER,
        FULL_HEAP,

        /** Every task at a member fails immediately, so that member always has a free slot. */
        FULL_DISK,

        /** The node makes a call with a task that kills each member that runs it. */
        POISON
    }

    /** A direction between two nodes. */
    record Route(String from, String to) {}

    /** Returns whether both faults strike one node at the same time. */
    boolean collidesWith(Fault second) {
        return node.equals(second.node) && from <= second.until && second.from <= until;
    }

    /** Returns the routes on which packets are lost. */
    List<Route> brokenRoutes() {
        return switch (kind) {
            case BROKEN_LINK -> List.of(new Route(node, other));
            case SPLIT_MEMBERS, SPLIT_CALLER -> Node.MEMBERS.stream()
                    .filter(member -> !member.equals(node))
                    .flatMap(member -> Stream.of(new Route(node, member), new Route(member, node)))
                    .toList();
            default -> List.of();
        };
    }

    @Override
    public String toString() {
        String place = other.equals(node) ? node : node + " to " + other;
        return String.format(Locale.ROOT, "%5.1f s to %4.1f s  %s %s", from / 1e3, until / 1e3, kind, place);
    }
}
