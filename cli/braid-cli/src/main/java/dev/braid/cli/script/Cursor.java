package dev.braid.cli.script;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tracks a position in a script and copies the text consumed so far. Scanners rewrite the copy as needed for placeholders. */
final class Cursor {

    private final String source;
    private final StringBuilder copy = new StringBuilder();
    private int position;

    Cursor(String source) {
        this.source = source;
    }

    boolean hasMore() {
        return position < source.length();
    }

    /** Returns the character at {@code offset} from the current position. Past the end, returns NUL, which cannot occur in a script. */
    char peek(int offset) {
        return position + offset < source.length() ? source.charAt(position + offset) : 0;
    }

    boolean isAt(String text) {
        return source.startsWith(text, position);
    }

    boolean isAtAny(String characters) {
        return characters.indexOf(peek(0)) >= 0;
    }

    /** Returns the text that a pattern matches at the position; empty if it does not match. */
    String lookingAt(Pattern pattern) {
        Matcher matcher = pattern.matcher(source).region(position, source.length());
        return matcher.lookingAt() ? matcher.group() : "";
    }

    /** Advances without copying, and returns the skipped text. */
    String skip(int length) {
        int start = position;
        position = Math.min(source.length(), start + length);
        return since(start);
    }

    /** Advances, appends the consumed text to the copy, and returns that text. */
    String take(int length) {
        String text = skip(length);
        copy.append(text);
        return text;
    }

    String take(Pattern pattern) {
        return take(lookingAt(pattern).length());
    }

    boolean takeIf(String text) {
        return isAt(text) && !take(text.length()).isEmpty();
    }

    int position() {
        return position;
    }

    String since(int start) {
        return source.substring(start, position);
    }

    StringBuilder copy() {
        return copy;
    }

    /** Returns an independent cursor at the same position, for lookahead. */
    Cursor fork() {
        var fork = new Cursor(source);
        fork.position = position;
        return fork;
    }
}
