package dev.braid.cli.otlp;

/** Truncates strings without splitting surrogate pairs. */
final class Truncator {

    private Truncator() {}

    /** Returns the first {@code maxLength} chars, or one fewer to avoid splitting a surrogate pair. */
    static String keepStart(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        return text.substring(0, isWithinPair(text, maxLength) ? maxLength - 1 : maxLength);
    }

    /** Returns the last {@code maxLength} chars, or one fewer to avoid splitting a surrogate pair. */
    static String keepEnd(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int from = text.length() - maxLength;
        return text.substring(isWithinPair(text, from) ? from + 1 : from);
    }

    private static boolean isWithinPair(String text, int index) {
        return index > 0 && index < text.length() && Character.isSurrogatePair(text.charAt(index - 1), text.charAt(index));
    }
}
