package dev.braid.cli.plan;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands {@code printf}-style escape sequences, such as {@code \t}, in option values. */
final class Escapes {

    private static final Pattern SEQUENCE = Pattern.compile("\\\\(?:([ntr\\\\])|x([0-9a-fA-F]{1,2})|([0-3]?[0-7]{1,2}))");

    private Escapes() {}

    static String replace(String value) {
        return SEQUENCE.matcher(value).replaceAll(sequence -> Matcher.quoteReplacement(String.valueOf(character(sequence))));
    }

    private static char character(MatchResult sequence) {
        if (sequence.group(2) != null) {
            return (char) Integer.parseInt(sequence.group(2), 16);
        }
        if (sequence.group(3) != null) {
            return (char) Integer.parseInt(sequence.group(3), 8);
        }
        return switch (sequence.group(1)) {
            case "n" -> '\n';
            case "t" -> '\t';
            case "r" -> '\r';
            default -> '\\';
        };
    }
}
