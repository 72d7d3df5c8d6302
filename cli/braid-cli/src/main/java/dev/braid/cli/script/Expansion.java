package dev.braid.cli.script;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Determines how a word expands if its placeholder has several values. The examples expand <code>x{}y</code> with the values {@code a} and
 * {@code b}.
 */
public enum Expansion {
    /** Yields the single argument {@code "xa by"}. Used for the columns of one input line. */
    JOINED,
    /** Yields {@code xa} and {@code by}, like the shell's {@code x"$@"y}. Used for {@code -n} and {@code -m}, as in GNU parallel. */
    SPLIT,
    /** Yields {@code xay} and {@code xby}. Used for {@code -N}, {@code -L} and {@code -X}, as in GNU parallel. */
    REPEATED;

    /**
     * Returns whether a word is repeated for each value. As in GNU parallel, only text directly attached to the placeholder causes
     * repetition, so <code>"done: {}"</code> prints its label once.
     *
     * @param isList tests whether the {@linkplain Markers marker} at a given index has several values
     */
    public boolean repeats(String word, IntPredicate isList) {
        return this == REPEATED
                && Stream.of(word.split(" ", -1)).anyMatch(part -> part.length() > 1 && Markers.indexesIn(part).anyMatch(isList));
    }

    /** Returns the placeholders' values for each repetition of a word. A single value, such as the job number, is used every time. */
    public static Stream<List<List<Bytes>>> rows(List<List<Bytes>> values) {
        return IntStream.range(0, values.stream().mapToInt(List::size).max().orElse(0)).mapToObj(index -> row(values, index));
    }

    private static List<List<Bytes>> row(List<List<Bytes>> values, int index) {
        List<List<Bytes>> row = new ArrayList<>(values.size());
        for (List<Bytes> list : values) {
            row.add(list.size() > 1 ? List.of(list.get(index)) : list);
        }
        return row;
    }
}
