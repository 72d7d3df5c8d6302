package dev.braid.cli.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the quotes of a command line from its quoted text and its other text, as bash does. */
final class ShellScanner {

    /** What a character is. */
    enum Kind {
        PLAIN,
        QUOTED,
        /** A quote or backslash that is no part of the text, or the dollar sign of {@code $'…'}. */
        QUOTE
    }

    /** Receives the characters of a line. */
    @FunctionalInterface
    interface Receiver {

        void accept(char c, Kind kind);
    }

    /** Matches an escape sequence of {@code $'…'} at its backslash. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x([0-9a-fA-F]{1,2})|([0-7]{1,3})|(.))", Pattern.DOTALL);

    /** Bounds the recursion. Deeper expansions are read as ordinary text. */
    private static final int MAX_NESTING = 100;

    private final String line;
    private final Receiver receiver;
    private int at;
    private int nesting;

    private ShellScanner(String line, Receiver receiver) {
        this.line = line;
        this.receiver = receiver;
    }

    /** @param line has one character per byte */
    static void scan(String line, Receiver receiver) {
        var scanner = new ShellScanner(line, receiver);
        while (scanner.at < line.length()) {
            scanner.scanNext();
        }
    }

    private void scanNext() {
        char c = line.charAt(at++);
        if (c == '\\' && at < line.length()) {
            receiver.accept(c, Kind.QUOTE);
            receiver.accept(line.charAt(at++), Kind.QUOTED);
        } else if (c == '$' && at < line.length() && line.charAt(at) == '\'') {
            receiver.accept(c, Kind.QUOTE);
            at++;
            scanQuoted('\'', this::scanEscape);
        } else if (c == '\'') {
            scanQuoted(c, this::scanText);
        } else if (c == '"') {
            scanQuoted(c, this::scanEscapedQuote);
        } else {
            receiver.accept(c, Kind.PLAIN);
        }
    }

    /** @param scanText takes at least one character */
    private void scanQuoted(char quote, Runnable scanText) {
        receiver.accept(quote, Kind.QUOTE);
        while (at < line.length() && line.charAt(at) != quote) {
            scanText.run();
        }
        at++;
        receiver.accept(quote, Kind.QUOTE);
    }

    private void scanText() {
        receiver.accept(line.charAt(at++), Kind.QUOTED);
    }

    /** Between double quotes, a backslash is text unless one of these characters follows, and expansions may have quotes of their own. */
    private void scanEscapedQuote() {
        if (nesting < MAX_NESTING && (line.startsWith("$(", at) || line.startsWith("${", at))) {
            skipExpansion();
            return;
        }
        if (line.charAt(at) == '\\' && at + 1 < line.length() && "$`\"\\".indexOf(line.charAt(at + 1)) >= 0) {
            at++;
        }
        scanText();
    }

    /** Takes a whole expansion, such as {@code $(echo ")")}, for text. */
    private void skipExpansion() {
        int from = at;
        var inner = new ShellScanner(line, (_, _) -> {});
        inner.at = at + 2;
        inner.nesting = nesting + 1;
        for (int depth = 1; depth > 0 && inner.at < line.length(); ) {
            char c = line.charAt(inner.at);
            depth += c == '(' || c == '{' ? 1 : c == ')' || c == '}' ? -1 : 0;
            inner.scanNext();
        }
        at = Math.min(inner.at, line.length()); // a quote in it may have no end
        line.substring(from, at).chars().forEach(c -> receiver.accept((char) c, Kind.QUOTED));
    }

    private void scanEscape() {
        Matcher escape = ESCAPE.matcher(line).region(at, line.length());
        if (!escape.lookingAt()) {
            scanText();
            return;
        }
        at = escape.end();
        if (escape.group(3) == null) {
            receiver.accept((char) (escape.group(1) == null ? Integer.parseInt(escape.group(2), 8) : Integer.parseInt(escape.group(1), 16)), Kind.QUOTED);
            return;
        }
        receiver.accept(switch (escape.group(3).charAt(0)) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'e' -> (char) 0x1b;
            default -> escape.group(3).charAt(0);
        }, Kind.QUOTED);
    }
}
