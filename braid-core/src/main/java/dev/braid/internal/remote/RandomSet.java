package dev.braid.internal.remote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** A set that adds, removes, and draws a random element in constant time. Not thread-safe. */
final class RandomSet<E> {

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

    /** Returns a random element. The set must not be empty. */
    E draw(RandomGenerator random) {
        return elements.get(random.nextInt(elements.size()));
    }
}
