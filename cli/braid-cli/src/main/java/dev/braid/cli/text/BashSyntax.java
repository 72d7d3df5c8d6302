package dev.braid.cli.text;

import dev.braid.cli.text.ShellScanner.Kind;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds syntax that bash has and smaller shells such as dash lack. Those often read it in another way, without an error. */
public final class BashSyntax {

    /** Stands for quoted characters. */
    private static final char QUOTED = '_';

    private static final Pattern SYNTAX = Pattern.compile(
            "(?<!&)&>|\\|&|<<<|[<>]\\(|\\$'"
                    + "|(?:^|[;&|(!{\\n]|\\b(?:if|while|until|then|do|else|elif)) *\\[\\[(?=\\s)"
                    + "|(?<!\\$)\\{(?:-?\\d+\\.\\.-?\\d+|\\w\\.\\.\\w)(?:\\.\\.-?\\d+)?}");

    /** Matches {@code {a,b}}, but not {@code {1,2}} of a regular expression, nor JSON. */
    private static final Pattern ALTERNATIVES = Pattern.compile("(?<!\\$)\\{(?!\\d*,\\d*})[^\\s{}:'\",]*,[^\\s{}:'\"]*}");

    private static final Pattern COMMENT = Pattern.compile("(?<![^\\s;&|(])#.*");

    /** Text in which the same characters have another meaning: arithmetic, expansions and the lines of a here-document. */
    private static final Pattern OTHER = Pattern.compile("(?s)\\$\\(\\(.*?\\)\\)+|\\$\\{[^{}]*(?:\\{[^{}]*}?)?[^{}]*}|(?<!<)<<(?!<)[^\\n]*\\n.*");

    /** An address, in which curl expands alternatives. */
    private static final Pattern ADDRESS = Pattern.compile("\\w://\\S*");

    private BashSyntax() {}

    /**
     * Returns the first unquoted piece of such syntax; empty if there is none.
     *
     * @param line has one character per byte
     */
    public static Optional<String> findIn(String line) {
        var unquoted = new StringBuilder();
        ShellScanner.scan(line, (c, kind) -> unquoted.append(kind == Kind.QUOTED ? QUOTED : c));
        String text = OTHER.matcher(COMMENT.matcher(unquoted).replaceAll("")).replaceAll("");
        return firstMatch(SYNTAX, text).or(() -> firstMatch(ALTERNATIVES, ADDRESS.matcher(text).replaceAll("")));
    }

    private static Optional<String> firstMatch(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).map(found -> found.endsWith("[[") ? "[[" : found).findFirst();
    }
}
