package dev.braid.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes commands for a shell. */
public final class ShellQuoter {

    private static final String PLAIN = "%+,-./:=@_^";
    private static final String OPERATORS = ";&|<>()";

    /** Matches a program name that a shell would mistake for an assignment. */
    private static final Pattern LEADING_ASSIGNMENT = Pattern.compile("^\\w+\\+?=\\S*");

    private ShellQuoter() {}

    /** Returns the command on one line, with quotes around the arguments that need them. */
    public static String quote(List<Bytes> command) {
        String line = command.stream().map(ShellQuoter::quote).collect(Collectors.joining(" "));
        return LEADING_ASSIGNMENT.matcher(line).replaceFirst("'$0'");
    }

    /**
     * Quotes an argument for POSIX shells. Control characters and bytes that are not UTF-8 need the form {@code $'…'}, which bash and zsh
     * support.
     */
    public static String quote(Bytes argument) {
        String bytes = argument.latin1();
        if (!bytes.isEmpty() && bytes.chars().allMatch(ShellQuoter::isPlain)) {
            return bytes;
        }
        if (argument.text().chars().noneMatch(Character::isISOControl) && argument.isText()) {
            return "'" + argument.text().replace("'", "'\\''") + "'";
        }
        return "$'" + bytes.chars().mapToObj(ShellQuoter::escape).collect(Collectors.joining()) + "'";
    }

    /** Splits a command line into words at blanks and operators, and removes the quotes. Other shell syntax is not interpreted. */
    public static List<Bytes> unquote(Bytes line) {
        List<Bytes> words = new ArrayList<>();
        var word = new StringBuilder();
        var isInWord = new AtomicBoolean();
        ShellScanner.scan(line.latin1() + " ", (c, kind) -> {
            if (kind != ShellScanner.Kind.PLAIN || !(Character.isWhitespace(c) || OPERATORS.indexOf(c) >= 0)) {
                isInWord.set(true);
                word.append(kind == ShellScanner.Kind.QUOTE ? "" : String.valueOf(c));
            } else if (isInWord.getAndSet(false)) {
                words.add(new Bytes(word.toString()));
                word.setLength(0);
            }
        });
        return words;
    }

    /** Returns the pair of quotes, {@code ''} or {@code ""}, that can be inserted after {@code code} without changing its meaning. */
    public static String emptyQuotesAfter(String code) {
        var scanned = new StringBuilder();
        // If the code ends inside quotes, the scanner emits the missing closing quote last.
        ShellScanner.scan(code + "x", (c, _) -> scanned.append(c));
        return scanned.toString().endsWith("'") ? "''" : "\"\"";
    }

    private static boolean isPlain(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || PLAIN.indexOf(c) >= 0;
    }

    private static String escape(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\t' -> "\\t";
            case '\r' -> "\\r";
            case '\\' -> "\\\\";
            case '\'' -> "\\'";
            default -> c >= ' ' && c < 0x7f ? String.valueOf((char) c) : String.format("\\x%02x", c);
        };
    }
}
