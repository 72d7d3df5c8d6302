package dev.braid.internal.remote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A set with constant-time insertion, removal and access by position. Not thread-safe. */
final class IndexedSet<E> {

    private final List<E> elements = new ArrayList<>();
    private final Map<E, Integer> positions = new HashMap<>();

    void add(E element) {
        if (positions.putIfAbsent(element, elements.size()) == null) {
            elements.add(element);
        }
    }

    void remove(E element) {
        Integer position = positions.remove(element);
        if (position == null) {
            return;
        }
        E last = elements.removeLast();
        if (position < elements.size()) {
            elements.set(position, last);
            positions.put(last, position);
        }
    }

    boolean isEmpty() {
        return elements.isEmpty();
    }

    /** Returns the element at a position, modulo the size. The set must not be empty. */
    E at(int position) {
        return elements.get(Math.floorMod(position, elements.size()));
    }
}
