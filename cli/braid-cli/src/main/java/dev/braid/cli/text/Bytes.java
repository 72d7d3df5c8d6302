package dev.braid.cli.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A string of bytes, such as a file name or an argument. It is usually UTF-8, but arbitrary bytes are preserved.
 *
 * @param latin1 the bytes, stored as one char each, which is compact and allows the use of {@link String} methods
 */
public record Bytes(String latin1) {

    /** Encodes a string as UTF-8. */
    public static Bytes of(String text) {
        return new Bytes(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /** Returns the bytes from {@code from}, inclusive, to {@code to}, exclusive. */
    public static Bytes of(byte[] bytes, int from, int to) {
        return new Bytes(new String(bytes, from, to - from, StandardCharsets.ISO_8859_1));
    }

    /** Joins the words with spaces. */
    public static Bytes join(List<Bytes> words) {
        return new Bytes(words.stream().map(Bytes::latin1).collect(Collectors.joining(" ")));
    }

    /** Returns a copy of the bytes. */
    public byte[] toArray() {
        return latin1.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the bytes are valid UTF-8. */
    public boolean isText() {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(toArray()));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    /** Decodes the bytes as UTF-8, replacing invalid sequences with U+FFFD. */
    public String text() {
        return new String(toArray(), StandardCharsets.UTF_8);
    }

    /** Returns the bytes with escaped control characters. Bytes that are not UTF-8 are kept, because their encoding is unknown. */
    public Bytes printable() {
        if (isText()) {
            return of(toString());
        }
        Matcher c1Controls = Pattern.compile("\\xc2([\\x80-\\x9f])").matcher(escape(latin1, c -> c < ' ' || c == 0x7f));
        return new Bytes(c1Controls.replaceAll(control -> Matcher.quoteReplacement(escape(control.group(1).charAt(0)))));
    }

    // equals and hashCode are handwritten because linking the generated methods would take 5% of the command's startup time.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes bytes && latin1.equals(bytes.latin1);
    }

    @Override
    public int hashCode() {
        return latin1.hashCode();
    }

    /** Returns the text on one line. Escapes control characters, which could move the cursor of a terminal. */
    @Override
    public String toString() {
        return escape(text(), Character::isISOControl);
    }

    private static String escape(String text, IntPredicate isEscaped) {
        if (text.chars().noneMatch(isEscaped)) {
            return text;
        }
        var shown = new StringBuilder();
        text.chars().forEach(c -> shown.append(isEscaped.test(c) ? escape(c) : String.valueOf((char) c)));
        return shown.toString();
    }

    private static String escape(int control) {
        return switch (control) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format("\\x%02x", control);
        };
    }
}
