package dev.braid.cli.script;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Represents placeholders as characters above 255. These are otherwise unused, because scripts are stored as one character per byte. */
public final class Markers {

    static final int MAX_COUNT = 0x1000;

    /** A regular expression for any marker. */
    public static final String ANY = "[\\u0100-\\u10ff]";

    private static final int FIRST = 0x100;

    private Markers() {}

    public static char of(int index) {
        return (char) (FIRST + index);
    }

    static int indexOf(int marker) {
        return marker - FIRST;
    }

    static boolean isMarker(int c) {
        return c >= FIRST;
    }

    public static boolean occurIn(String text) {
        return text.chars().anyMatch(Markers::isMarker);
    }

    /** Returns the indexes of the placeholders that occur in {@code text}. */
    public static IntStream indexesIn(String text) {
        return text.chars().filter(Markers::isMarker).map(Markers::indexOf);
    }

    /** Replaces each marker with the text for its index. */
    public static String replace(String text, IntFunction<String> replacement) {
        var replaced = new StringBuilder();
        text.chars().forEach(c -> replaced.append(isMarker(c) ? replacement.apply(indexOf(c)) : String.valueOf((char) c)));
        return replaced.toString();
    }

    /** Joins strings, inserting consecutively numbered markers between them. */
    public static String join(List<String> texts) {
        var marked = new StringBuilder(texts.getFirst());
        for (int i = 1; i < texts.size(); i++) {
            marked.append(of(i - 1)).append(texts.get(i));
        }
        return marked.toString();
    }
}
