package dev.braid.internal.host;

import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A linked list whose elements are its nodes, so that no operation allocates. Even when the heap is full, a released resource must be
 * handed to the next waiter, cancellation must reach all listeners, and no claimed task may be lost. Not thread-safe; guarded by its owner.
 */
public class IntrusiveList<N extends IntrusiveList.Node<N>> {

    /** A node, which can be in at most one list at a time. */
    public abstract static class Node<N extends Node<N>> {

        @Nullable IntrusiveList<N> list;
        @Nullable N previous;
        @Nullable N next;
    }

    private @Nullable N first;
    private @Nullable N last;
    private int size;

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return first == null;
    }

    public @Nullable N first() {
        return first;
    }

    public @Nullable N last() {
        return last;
    }

    /** Returns the node after {@code previous}, or the first node if {@code previous} is null. Returns null if there is no such node. */
    public @Nullable N next(@Nullable N previous) {
        return previous == null ? first : previous.next;
    }

    /** Returns the node before {@code node}, or null if there is none. */
    public @Nullable N previous(N node) {
        return node.previous;
    }

    /** Adds a node to a list that is sorted by {@code key}, after any nodes with an equal key. Searches from the nearer end. */
    public void addSorted(N node, ToLongFunction<? super N> key) {
        long value = key.applyAsLong(node);
        N previous = last;
        if (first != null && last != null && value - key.applyAsLong(first) < key.applyAsLong(last) - value) {
            previous = null;
            for (N next = first; next != null && key.applyAsLong(next) - value <= 0; next = next.next) {
                previous = next;
            }
        }
        while (previous != null && key.applyAsLong(previous) - value > 0) {
            previous = previous.previous;
        }
        addAfter(previous, node);
    }

    public void add(N node) {
        addAfter(last, node);
    }

    /** Inserts {@code node} after {@code previous}, or at the head of the list if {@code previous} is null. */
    public void addAfter(@Nullable N previous, N node) {
        N next = next(previous);
        node.list = this;
        link(previous, node);
        link(node, next);
        size++;
    }

    /** Removes and returns the first node; null if there is none. */
    public @Nullable N poll() {
        N polled = first;
        if (polled != null) {
            remove(polled);
        }
        return polled;
    }

    /** Removes a node; returns false if it was not in this list. */
    public boolean remove(N node) {
        if (node.list != this) {
            return false;
        }
        link(node.previous, node.next);
        node.list = null;
        node.previous = null;
        node.next = null;
        size--;
        return true;
    }

    private void link(@Nullable N previous, @Nullable N next) {
        if (previous == null) {
            first = next;
        } else {
            previous.next = next;
        }
        if (next == null) {
            last = previous;
        } else {
            next.previous = previous;
        }
    }
}
