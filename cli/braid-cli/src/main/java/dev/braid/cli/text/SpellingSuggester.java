package dev.braid.cli.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests a correction for a misspelled word. */
public final class SpellingSuggester {

    private SpellingSuggester() {}

    /**
     * Returns the first candidate that starts with the typed text. Failing that, returns the closest candidate by edit distance, provided
     * that the distance is small relative to the candidate's length.
     */
    public static Optional<String> suggest(String typed, Collection<String> candidates) {
        return candidates.stream().filter(candidate -> candidate.startsWith(typed)).findFirst().or(() -> candidates.stream()
                .min(Comparator.comparingInt(candidate -> distance(typed, candidate)))
                .filter(candidate -> distance(typed, candidate) <= Math.max(1, candidate.length() / 3)));
    }

    /** Returns the edit distance (<a href="https://en.wikipedia.org/wiki/Levenshtein_distance">Levenshtein</a>). */
    static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int changed = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
