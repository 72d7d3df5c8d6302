package dev.braid.cli.text;

import dev.braid.cli.text.ShellScanner.Kind;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Detects bash-specific syntax, which smaller shells such as dash often misinterpret without reporting an error. */
public final class BashSyntax {

    /** Replaces quoted characters, so that they are not mistaken for syntax. */
    private static final char QUOTED = '_';

    private static final Pattern SYNTAX = Pattern.compile(
            "(?<!&)&>|\\|&|<<<|[<>]\\(|\\$'"
                    + "|(?:^|[;&|(!{\\n]|\\b(?:if|while|until|then|do|else|elif)) *\\[\\[(?=\\s)"
                    + "|(?<!\\$)\\{(?:-?\\d+\\.\\.-?\\d+|\\w\\.\\.\\w)(?:\\.\\.-?\\d+)?}");

    /** Matches a brace expansion such as {@code {a,b}}, but not JSON or a regex quantifier such as {@code {1,2}}. */
    private static final Pattern ALTERNATIVES = Pattern.compile("(?<!\\$)\\{(?!\\d*,\\d*})[^\\s{}:'\",]*,[^\\s{}:'\"]*}");

    private static final Pattern COMMENT = Pattern.compile("(?<![^\\s;&|(])#.*");

    /** Matches arithmetic, parameter expansions and here-documents, which are skipped because different syntax rules apply in them. */
    private static final Pattern OTHER = Pattern.compile("(?s)\\$\\(\\(.*?\\)\\)+|\\$\\{[^{}]*(?:\\{[^{}]*}?)?[^{}]*}|(?<!<)<<(?!<)[^\\n]*\\n.*");

    /** Matches a URL, whose braces are meant to be expanded by curl rather than the shell. */
    private static final Pattern ADDRESS = Pattern.compile("\\w://\\S*");

    private BashSyntax() {}

    /**
     * Returns the first unquoted bash-specific construct, or empty if there is none.
     *
     * @param line the command line, with one character per byte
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
