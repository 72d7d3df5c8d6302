package dev.braid.pipeline.internal.stage;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** The keys of the last elements, for a given number of these. */
final class RecentKeys {

    private final int maxElements;
    private final Consumer<Object> onForgotten;

    /** The number of the last element with each key; the key that has not come for longest is the first. */
    private final SequencedMap<Object, Long> lastNumbers = new LinkedHashMap<>(16, 0.75f, true);

    private long number;

    RecentKeys(int maxElements, Consumer<Object> onForgotten) {
        this.maxElements = maxElements;
        this.onForgotten = onForgotten;
    }

    /** Adds the key of the next element, and returns whether none of the elements before it has the key. */
    boolean add(Object key) {
        number++;
        boolean isNew = lastNumbers.put(key, number) == null;
        if (lastNumbers.firstEntry().getValue() <= number - maxElements) { // at most one: it was the last before the element just added
            onForgotten.accept(lastNumbers.pollFirstEntry().getKey());
        }
        return isNew;
    }
}
