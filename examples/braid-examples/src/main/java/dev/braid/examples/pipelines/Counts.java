package dev.braid.examples.pipelines;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The number of occurrences of each word. */
final class Counts {

    private final Map<String, Long> byWord = new HashMap<>();

    /** A word and the number of its occurrences. */
    record Count(String word, long times) {}

    static Counts of(List<String> words) {
        Counts counts = new Counts();
        words.forEach(word -> counts.byWord.merge(word, 1L, Long::sum));
        return counts;
    }

    /** Returns the sum of both counts; associative. Adds the smaller map to the larger one, so neither object may be used afterwards. */
    Counts plus(Counts other) {
        if (byWord.size() < other.byWord.size()) {
            return other.plus(this);
        }
        other.byWord.forEach((word, times) -> byWord.merge(word, times, Long::sum));
        return this;
    }

    Map<String, Long> byWord() {
        return Map.copyOf(byWord);
    }

    /** Returns the {@code most} most frequent words, the most frequent first, and equally frequent ones in alphabetical order. */
    List<Count> top(int most) {
        return byWord.entrySet().stream()
                .map(entry -> new Count(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingLong(Count::times).reversed().thenComparing(Count::word))
                .limit(most)
                .toList();
    }
}
