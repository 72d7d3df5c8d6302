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

/**
 * Produces human-readable text, such as an address, that identifies a task's element. Also shortens that text for use in messages.
 *
 * <p>Elements and keys may be secrets or personal data, and no rule can tell which are. Their text is therefore shown only on request, and
 * every message that mentions an element or a key must get the text from this class.
 */
public final class ElementText {

    private static final String PROPERTY = "braid.element-text";

    /** The maximum number of characters that {@link #brief} keeps. */
    private static final int BRIEF = 80;

    /** The maximum length of an element's text. The cap is needed because an element may be the contents of a whole file. */
    private static final int MAX_LENGTH = 1_000;

    /** Joins the parts of an emoji. */
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private ElementText() {}

    /** Returns whether the application has set the system property {@value #PROPERTY}, to any value. */
    public static boolean isConfigured() {
        return System.getProperty(PROPERTY) != null;
    }

    /** Returns whether the application has asked for the text of all elements. */
    public static boolean isEnabled() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Returns whether the application has turned off all text, including names. To be safe, any value other than {@code true} does so. */
    public static boolean isForbidden() {
        return !Boolean.parseBoolean(System.getProperty(PROPERTY, "true"));
    }

    /**
     * Returns the text of an element or key that has no name. For a map entry, returns the text of the key. An enum constant is shown by
     * default, because the programmer wrote it. If element text is {@linkplain #isEnabled enabled}, so are values of well-known classes.
     * The {@code toString()} of other objects is never called.
     *
     * @return an empty string if the element is not described
     */
    public static String of(@Nullable Object element) {
        Object shown = element instanceof Map.Entry<?, ?> entry ? entry.getKey() : element;
        if (shown instanceof Enum<?> constant) {
            return isForbidden() ? "" : constant.name();
        }
        if (shown == null || !isEnabled()) {
            return "";
        }
        return switch (shown) {
            case String _, URI _, URL _ -> ofName(shown);
            case Character _, Number _, Boolean _, TemporalAccessor _, TemporalAmount _, Date _, Path _, File _, UUID _ ->
                    SafeText.of(shown);
            default -> "";
        };
    }

    /** Returns the {@linkplain #brief brief} text of a key {@linkplain #inParentheses in parentheses}, or an empty string. */
    public static String asideOf(@Nullable Object key) {
        return inParentheses(brief(of(key)));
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

    /** Returns the text of a user-chosen name, without the user information and query of any URL. */
    public static String ofName(Object name) {
        String text = SafeText.of(name);
        int length = MAX_LENGTH + 1; // one more, so that a longer text gets an ellipsis
        boolean isUri = name instanceof URI || name instanceof URL;
        return SafeText.shorten(isUri ? UrlSecrets.stripFromUri(text, length) : UrlSecrets.strip(text, length), MAX_LENGTH);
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
