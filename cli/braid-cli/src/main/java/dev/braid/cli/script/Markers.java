package dev.braid.cli.script;

import java.util.stream.IntStream;

/** A script has one character per byte, which leaves the characters above 255 free to mark its placeholders. */
final class Markers {

    static final int MAX_COUNT = 0x1000;

    /** A regular expression for any marker. */
    static final String ANY = "[\\u0100-\\u10ff]";

    private static final int FIRST = 0x100;

    private Markers() {}

    static char of(int index) {
        return (char) (FIRST + index);
    }

    static int indexOf(int marker) {
        return marker - FIRST;
    }

    static boolean isMarker(int c) {
        return c >= FIRST;
    }

    static boolean occurIn(String text) {
        return text.chars().anyMatch(Markers::isMarker);
    }

    /** Returns the indexes of the placeholders in a text. */
    static IntStream indexesIn(String text) {
        return text.chars().filter(Markers::isMarker).map(Markers::indexOf);
    }
}
