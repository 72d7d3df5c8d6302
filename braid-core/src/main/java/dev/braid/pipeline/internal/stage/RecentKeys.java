package dev.braid.pipeline.internal.stage;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Remembers the keys of the last {@code maxElements} elements. */
final class RecentKeys {

    private final int maxElements;
    private final Consumer<Object> onForgotten;

    /** Maps each key to the sequence number of its latest element. The least recently seen key comes first. */
    private final SequencedMap<Object, Long> lastNumbers = new LinkedHashMap<>(16, 0.75f, true);

    private long number;

    RecentKeys(int maxElements, Consumer<Object> onForgotten) {
        this.maxElements = maxElements;
        this.onForgotten = onForgotten;
    }

    /** Adds the next element's key, and returns true if none of the remembered elements has that key. */
    boolean add(Object key) {
        number++;
        boolean isNew = lastNumbers.put(key, number) == null;
        if (lastNumbers.firstEntry().getValue() <= number - maxElements) { // the window advances by one, so at most one key expires
            onForgotten.accept(lastNumbers.pollFirstEntry().getKey());
        }
        return isNew;
    }
}
