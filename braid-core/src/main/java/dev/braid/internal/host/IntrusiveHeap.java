package dev.braid.internal.host;

import java.util.ArrayList;
import java.util.function.BiPredicate;

/**
 * A binary heap whose nodes know their positions, so that any node can be removed in logarithmic time. As long as its capacity has been
 * reserved, the heap does not allocate. Like an {@link IntrusiveList}, it therefore works when memory is exhausted. Not thread-safe.
 */
public final class IntrusiveHeap<N extends IntrusiveHeap.HeapNode> {

    /** A node, which can be in at most one heap at a time. */
    public abstract static class HeapNode {

        int index = -1;
    }

    private final ArrayList<N> nodes = new ArrayList<>(0);
    private final BiPredicate<N, N> precedes;

    public IntrusiveHeap(BiPredicate<N, N> precedes) {
        this.precedes = precedes;
    }

    public int size() {
        return nodes.size();
    }

    /** Returns the node at {@code index}. Index 0 is the head of the heap, and the other nodes are not sorted. */
    public N get(int index) {
        return nodes.get(index);
    }

    public void reserve(int capacity) {
        nodes.ensureCapacity(capacity);
    }

    public void add(N node) {
        nodes.add(node);
        sift(node, nodes.size() - 1);
    }

    /** Removes {@code node} if it is in this heap. The node is never compared, so this is safe even if its sort key has changed. */
    public void remove(N node) {
        if (node.index >= 0) {
            N last = nodes.removeLast();
            if (last != node) {
                sift(last, node.index);
            }
            node.index = -1;
        }
    }

    /** Moves the gap at {@code start} up or down to where {@code node} belongs, and puts the node there. */
    private void sift(N node, int start) {
        int gap = start;
        for (; gap > 0 && precedes.test(node, nodes.get((gap - 1) / 2)); gap = (gap - 1) / 2) {
            put(nodes.get((gap - 1) / 2), gap);
        }
        for (int left = 2 * gap + 1; left < nodes.size(); left = 2 * gap + 1) {
            int child = left + 1 < nodes.size() && precedes.test(nodes.get(left + 1), nodes.get(left)) ? left + 1 : left;
            if (!precedes.test(nodes.get(child), node)) {
                break;
            }
            put(nodes.get(child), gap);
            gap = child;
        }
        put(node, gap);
    }

    private void put(N node, int index) {
        nodes.set(index, node);
        node.index = index;
    }
}
