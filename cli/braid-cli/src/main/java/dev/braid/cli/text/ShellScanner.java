package dev.braid.cli.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classifies each character of a command line as a quote, quoted text or plain text, following bash's rules. */
final class ShellScanner {

    /** The classification of a character. */
    enum Kind {
        PLAIN,
        QUOTED,
        /** A character that the shell removes: a quote, an escaping backslash, or the dollar sign of {@code $'…'}. */
        QUOTE
    }

    /** Receives the characters of a line. */
    @FunctionalInterface
    interface Receiver {

        void accept(char c, Kind kind);
    }

    /** Matches a backslash escape sequence inside {@code $'…'}. */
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

    /** @param line the command line, with one character per byte */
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

    /** @param scanText must consume at least one character */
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

    /**
     * Scans the next character or expansion inside double quotes. A backslash escapes only a few special characters there, and an expansion
     * can contain nested quotes.
     */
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

    /** Consumes a whole expansion, such as {@code $(echo ")")}, as quoted text. */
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
        // An unterminated quote leaves the inner scanner past the end of the line.
        at = Math.min(inner.at, line.length());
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
