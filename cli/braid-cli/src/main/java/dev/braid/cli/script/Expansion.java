package dev.braid.cli.script;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a word such as <code>x{}y</code> expands if its placeholder has the values {@code a} and {@code b}. */
public enum Expansion {
    /** One argument, {@code "xa by"}: for the columns of a single line. */
    JOINED,
    /** {@code xa} and {@code by}, like the shell's {@code x"$@"y}: GNU parallel's {@code -n} and {@code -m}. */
    SPLIT,
    /** {@code xay} and {@code xby}: GNU parallel's {@code -N}, {@code -L} and {@code -X}. */
    REPEATED;

    /**
     * Returns whether a word is repeated for each value. As in GNU parallel, text that a blank separates from the placeholder does not
     * cause that, so <code>"done: {}"</code> prints its label once.
     *
     * @param isList tests whether the {@linkplain Markers marker} with an index has several values
     */
    public boolean repeats(String word, IntPredicate isList) {
        return this == REPEATED
                && Stream.of(word.split(" ", -1)).anyMatch(part -> part.length() > 1 && Markers.indexesIn(part).anyMatch(isList));
    }

    /** Returns the placeholders' values for each repetition of a word. A single value, such as the job number, appears in all of them. */
    public static Stream<List<List<Bytes>>> rows(List<List<Bytes>> values) {
        return IntStream.range(0, values.stream().mapToInt(List::size).max().orElse(0))
                .mapToObj(row -> values.stream().map(list -> list.size() > 1 ? List.of(list.get(row)) : list).toList());
    }
}
