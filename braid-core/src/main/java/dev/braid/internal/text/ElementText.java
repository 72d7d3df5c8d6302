package dev.braid.internal.text;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Date;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Produces human-readable text, such as an address, that identifies a task's element. Also shortens that text for use in messages. */
public final class ElementText {

    private static final String PROPERTY = "braid.element-text";

    /** The maximum number of characters that {@link #brief} keeps. */
    public static final int BRIEF = 80;

    /** The maximum length of an element's text. The cap is needed because an element may be the contents of a whole file. */
    public static final int MAX_LENGTH = 1_000;

    /** How much of a text is examined: enough to recognize a secret that starts just before the cutoff. */
    private static final int EXAMINED = MAX_LENGTH + 100;

    /** Joins the parts of an emoji. */
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private ElementText() {}

    /**
     * Returns whether the system property {@value #PROPERTY} allows element text. To be safe, any value other than {@code true} disables
     * element text.
     */
    public static boolean isEnabled() {
        return Boolean.parseBoolean(System.getProperty(PROPERTY, "true"));
    }

    /**
     * Returns the text of an element. For a map entry, returns the text of the key. Only values of well-known classes are described,
     * because the {@code toString()} of other objects may contain secrets. For the same reason, strings and URIs are stripped of anything
     * that looks like a {@linkplain Secrets secret}.
     *
     * @return an empty string if the element is not described
     */
    public static String of(@Nullable Object element) {
        return of(element, MAX_LENGTH);
    }

    /** Like {@link #of(Object)}, but shortens a string or a URI to {@code length} characters, so that the rest need not be masked. */
    public static String of(@Nullable Object element, int length) {
        if (!isEnabled()) {
            return "";
        }
        return switch (element) {
            case null -> "";
            case Map.Entry<?, ?> entry -> entry.getKey() instanceof Map.Entry<?, ?> ? "" : of(entry.getKey(), length);
            case Enum<?> constant -> constant.name();
            case URI _, URL _ -> Secrets.mask(UrlSecrets.stripFromUri(SafeText.of(element), EXAMINED), MAX_LENGTH, length);
            case String text -> Secrets.mask(UrlSecrets.strip(text, EXAMINED), MAX_LENGTH, length);
            case Character _, Number _, Boolean _, TemporalAccessor _, TemporalAmount _, Date _, Path _, File _, UUID _ ->
                    SafeText.of(element);
            default -> "";
        };
    }

    /** Returns whether the element is a small immutable value for which {@link #of} runs no user code. */
    public static boolean isPlain(Object element) {
        if (element instanceof String text) {
            return text.length() <= MAX_LENGTH;
        }
        boolean isValue = element instanceof Number || element instanceof Path || element instanceof URI || element instanceof UUID
                || element instanceof TemporalAccessor || element instanceof TemporalAmount || element instanceof File;
        boolean isOfJdk = element.getClass().getClassLoader() == null;
        // Comparable excludes mutable numbers, such as AtomicLong.
        return element instanceof Enum || (isValue && isOfJdk && element instanceof Comparable);
    }

    /** Returns the text of a user-chosen name. The name is not masked, but the user information and query are stripped from any URL. */
    public static String ofName(Object name) {
        return SafeText.shorten(UrlSecrets.strip(SafeText.of(name), EXAMINED), MAX_LENGTH);
    }

    /** Returns {@code text} in parentheses, for appending to a task's name or number. Returns an empty string if the text is empty. */
    public static String inParentheses(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    /** Returns the beginning of {@code text}, escaping any characters that could change how the rest of a message is shown. */
    public static String brief(String text) {
        String shown = SafeText.shorten(text, BRIEF);
        for (int i = 0; i < shown.length(); i++) {
            if (shown.charAt(i) < ' ' || shown.charAt(i) > '~') {
                return shown.codePoints().mapToObj(ElementText::printable).collect(Collectors.joining());
            }
        }
        return shown;
    }

    private static String printable(int character) {
        boolean escaped = switch (Character.getType(character)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            case Character.FORMAT -> character != ZERO_WIDTH_JOINER; // some format characters reverse the text direction
            default -> false;
        };
        return switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> escaped ? String.format("\\u%04x", character) : Character.toString(character);
        };
    }
}
