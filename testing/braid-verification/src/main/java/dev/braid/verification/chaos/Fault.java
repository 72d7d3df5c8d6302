package dev.braid.verification.chaos;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A fault that is injected during a {@link History}.
 *
 * @param other the node at the other end of a broken link; for all other faults, the same as {@code node}
 * @param from when the fault starts, in milliseconds since the start of the history
 */
record Fault(Kind kind, String node, String other, long from, long until) {

    enum Kind {

        /** The node is killed with SIGKILL and restarted when the fault ends. */
        KILL,

        /** A member drains its tasks, leaves the cluster and restarts. */
        RESTART,
        PAUSE,
        SLOW_LINK,

        /** Packets from one node to another are lost. */
        BROKEN_LINK,

        /** A member is partitioned from the other members, but clients can reach both sides. */
        SPLIT_MEMBERS,

        /** A client is partitioned from all members. */
        SPLIT_CALLER,
        FULL_HEAP,

        /** Every task on a member fails immediately, so that member always has a free slot. */
        FULL_DISK,

        /** The node submits a poison task. Any member that runs the task crashes. */
        POISON
    }

    /** One direction of the link between two nodes. */
    record Route(String from, String to) {}

    /** Returns whether the two faults affect the same node at overlapping times. */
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
