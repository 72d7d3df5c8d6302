package dev.braid.examples.pipelines;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The number of occurrences of each word. */
final class Counts {

    private final Map<String, Long> byWord = new HashMap<>();

    /** A word and how often it occurs. */
    record Count(String word, long times) {}

    static Counts of(List<String> words) {
        Counts counts = new Counts();
        words.forEach(word -> counts.byWord.merge(word, 1L, Long::sum));
        return counts;
    }

    /**
     * Merges two sets of counts. This operation is associative. It modifies and returns the larger operand, so use only the returned object
     * afterward.
     */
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

    /** Returns the top {@code maxWords} words in descending order of frequency. Ties are sorted alphabetically. */
    List<Count> top(int maxWords) {
        return byWord.entrySet().stream()
                .map(entry -> new Count(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingLong(Count::times).reversed().thenComparing(Count::word))
                .limit(maxWords)
                .toList();
    }
}
