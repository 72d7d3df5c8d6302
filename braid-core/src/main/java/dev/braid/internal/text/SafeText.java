package dev.braid.internal.text;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Obtains strings and causes from user objects, whose methods may throw, so that building a message never fails.
 *
 * <p>The methods share no helper that takes a method reference. They may first run on a full heap, and a method reference that fails to
 * link can stay unusable until the JVM exits.
 */
public final class SafeText {

    /** The maximum length of a string that {@link #brief} returns. */
    private static final int BRIEF = 100;

    private SafeText() {}

    /** Returns the result of the object's {@code toString()}, or the class name if {@code toString()} throws or returns null. */
    public static String of(@Nullable Object object) {
        if (object == null) {
            return "null";
        }
        try {
            return Objects.requireNonNullElse(object.toString(), object.getClass().getName());
        } catch (Throwable t) {
            return object.getClass().getName();
        }
    }

    /** Returns the first line of {@link #of}, shortened to {@value #BRIEF} characters, for messages that describe several objects. */
    public static String brief(@Nullable Object object) {
        String text = of(object);
        String line = text.lines().findFirst().orElse("");
        return line.length() == text.length() ? shorten(line, BRIEF) : shorten(line + "…", BRIEF);
    }

    /** Returns the text, truncated with an ellipsis if it is longer than {@code maxLength} characters. */
    static String shorten(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength - 1;
        boolean splitsCharacter = Character.isSurrogatePair(text.charAt(end - 1), text.charAt(end));
        return text.substring(0, splitsCharacter ? end - 1 : end) + "…";
    }

    /** Returns the message; null if there is none or {@code getMessage()} throws. */
    public static @Nullable String message(Throwable thrown) {
        try {
            return thrown.getMessage();
        } catch (Throwable t) {
            return null;
        }
    }

    /** Returns the cause; null if there is none or {@code getCause()} throws. */
    public static @Nullable Throwable cause(Throwable thrown) {
        try {
            return thrown.getCause();
        } catch (Throwable t) {
            return null;
        }
    }

    /** Returns the stack trace; empty if {@code getStackTrace()} throws or returns null. */
    public static StackTraceElement[] stack(Throwable thrown) {
        try {
            return Objects.requireNonNullElse(thrown.getStackTrace(), new StackTraceElement[0]);
        } catch (Throwable t) {
            return new StackTraceElement[0];
        }
    }
}
