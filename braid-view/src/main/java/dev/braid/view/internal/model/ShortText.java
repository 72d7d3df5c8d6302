package dev.braid.view.internal.model;

/** Shortens users' texts, which may have any length. */
public final class ShortText {

    private ShortText() {}

    /** Returns the text, or its beginning with an ellipsis. */
    public static String of(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        return beginning(text, maxLength - 1) + "…";
    }

    /** Returns the text, or its beginning and its end with {@code gap} between them. */
    public static String withoutMiddle(String text, int maxLength, String gap) {
        if (text.length() <= maxLength) {
            return text;
        }
        int kept = maxLength - gap.length();
        int end = text.length() - (kept - kept / 2);
        return beginning(text, kept / 2) + gap + text.substring(Character.isLowSurrogate(text.charAt(end)) ? end + 1 : end);
    }

    private static String beginning(String text, int length) {
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }
}
