package dev.braid.view.internal.model;

/** Abbreviates user-supplied text, which can be arbitrarily long. */
public final class ShortText {

    private ShortText() {}

    /** Returns the text, truncated with an ellipsis if it exceeds {@code maxLength}. */
    public static String of(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        return beginning(text, maxLength - 1) + "…";
    }

    /** Returns the text, with its middle replaced by {@code gap} if it exceeds {@code maxLength}. */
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
