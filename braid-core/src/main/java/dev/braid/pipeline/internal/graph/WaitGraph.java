package dev.braid.pipeline.internal.graph;

import dev.braid.pipeline.internal.graph.DeadlockDetector.ActiveWait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of the segments, rebuilt for each deadlock check. A segment is free if it is running or may be woken by a free
 * segment. All other segments are stuck. The search visits each segment and each wait once.
 */
final class WaitGraph {

    private final Map<Segment, Vertex> nodes = new HashMap<>();

    /** Nodes found to be free, whose dependents have not been visited yet. */
    private final Deque<Vertex> free = new ArrayDeque<>();

    private WaitGraph() {}

    /** A snapshot of one segment's state. */
    private static final class Vertex {

        /** The condition that the blocked or idle segment is waiting for, or null if the segment is running. */
        private final @Nullable Wait wait;

        /** The segments that this one may wake. */
        private final List<Vertex> dependents = new ArrayList<>();

        /** The other segment, if any, whose thread is blocked while pulling from this segment. */
        private @Nullable Vertex puller;

        /**
         * The number of other segments in which this segment's thread is blocked. The true number is at most one, but a racy snapshot may
         * show two.
         */
        private int pulledSegments;

        /** Whether this segment can continue, or may be woken by a segment that can continue. */
        private boolean isFree;

        private Vertex(@Nullable Wait wait) {
            this.wait = wait;
        }
    }

    /** Returns the waiting segments that are stuck. */
    static Map<Segment, ActiveWait> findStuck(Map<Segment, ActiveWait> waiting) {
        Map<Segment, ActiveWait> stuck = new HashMap<>(waiting);
        WaitGraph graph = new WaitGraph();
        stuck.forEach((segment, active) -> graph.nodes.put(segment, new Vertex(active.wait)));
        stuck.keySet().forEach(graph::addPullers);
        List.copyOf(graph.nodes.values()).forEach(graph::addWait);
        graph.findFree();
        stuck.keySet().removeIf(segment -> graph.node(segment).isFree);
        return stuck;
    }

    private Vertex node(Segment segment) {
        return Objects.requireNonNull(nodes.get(segment));
    }

    /** Adds the segments whose threads are pulling from {@code segment}. They are blocked too, although they have registered no wait. */
    private void addPullers(Segment segment) {
        Segment pulled = segment;
        for (Segment puller = pulled.puller(); puller != null && node(pulled).puller == null; puller = pulled.puller()) {
            Vertex node = nodes.computeIfAbsent(puller, _ -> new Vertex(null));
            node(pulled).puller = node;
            node.pulledSegments++;
            pulled = puller;
        }
    }

    /**
     * Adds the segments that {@code first} is waiting for. These segments may be idle and waiting for others, which are added transitively.
     */
    private void addWait(Vertex first) {
        Deque<Vertex> added = new ArrayDeque<>(List.of(first));
        for (Vertex node = added.poll(); node != null; node = added.poll()) {
            Wait wait = node.wait;
            List<Segment> blockers = wait == null ? List.of() : wait.blockedBy().get();
            if (wait != null && (blockers.isEmpty() || wait.canProceed().getAsBoolean())) {
                free(node);
            }
            for (Segment blocker : blockers) {
                Vertex known = nodes.get(blocker);
                if (known == null) {
                    known = new Vertex(blocker.idleWait());
                    nodes.put(blocker, known);
                    added.add(known);
                }
                known.dependents.add(node);
            }
        }
    }

    private void findFree() {
        for (Vertex node : nodes.values()) {
            if (node.wait == null && node.pulledSegments == 0) {
                free(node);
            }
        }
        for (Vertex node = free.poll(); node != null; node = free.poll()) {
            node.dependents.forEach(this::free);
            Vertex puller = node.puller;
            if (puller != null && --puller.pulledSegments == 0 && puller.wait == null) {
                free(puller);
            }
        }
    }

    private void free(Vertex node) {
        if (!node.isFree) {
            node.isFree = true;
            free.add(node);
        }
    }
}
