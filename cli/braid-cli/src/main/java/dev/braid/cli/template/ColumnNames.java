package dev.braid.cli.template;

import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.text.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of columns, which placeholders may use in place of their numbers: {@code {name}}, {@code {name.}}, {@code {name//}}. */
final class ColumnNames {

    /** Matches braces that may hold a name, but not curl's <code>%{http_code}</code>. */
    private static final Pattern BRACES =
            Pattern.compile(PlaceholderParser.NOT_AFTER_OTHERS + "(?<!%)\\{([^{}]+?)(?:" + PlaceholderParser.FORM + ")?}");

    /** Matches an identifier, which may contain non-ASCII characters as UTF-8 bytes. */
    private static final Pattern WORD = Pattern.compile("[a-zA-Z_\\x80-\\xff][\\w\\x80-\\xff-]*");

    private final List<Bytes> names;

    ColumnNames(List<Bytes> names) {
        this.names = names;
    }

    /** Extends a placeholder pattern so that it also matches placeholders that use these column names. */
    Pattern addTo(Pattern others) {
        if (names.isEmpty()) {
            return others;
        }
        String anyName = names.stream()
                .map(Bytes::latin1)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> name.isEmpty() ? "(?!)" : Pattern.quote(name)) // an unnamed column must not match {}
                .collect(Collectors.joining("|"));
        // Names are also recognized after an at sign, unless they are numeric and could be Git syntax such as HEAD@{1}.
        return Pattern.compile("(?:" + PlaceholderParser.START + "|(?<=@)(?!\\{\\d+}))"
                + "\\{(?<name>" + anyName + ")(?<nameForm>" + PlaceholderParser.FORM + "|)}|" + others.pattern());
    }

    /** Returns the placeholder for a match of the {@link #addTo} pattern, or empty if the match is not a column name. */
    Optional<Placeholder> placeholder(MatchResult match) {
        return Optional.ofNullable(names.isEmpty() ? null : match.group("name"))
                .map(name -> new Placeholder.One(names.indexOf(new Bytes(name)) + 1, PathForm.ofSymbol(match.group("nameForm"))));
    }

    /** Returns an error message for the first unknown column name in the command, if any. */
    Optional<String> problem(List<Word> command) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return command.stream()
                .flatMap(word -> word.texts().stream())
                .flatMap(text -> BRACES.matcher(text).results())
                .filter(braces -> isMeantAsName(braces.group(1)) && !isKeyword(braces.group(1), command))
                .findFirst()
                .map(braces -> describeUnknown(braces.group()));
    }

    String describeUnknown(String braces) {
        return new Bytes(braces) + ": unknown column; the columns are "
                + names.stream().map(name -> "{" + name + "}").collect(Collectors.joining(", "))
                + ". For literal braces, as in awk, put a space after the opening brace";
    }

    /** Returns whether the word is a keyword of a program in the command, as in awk's <code>{print}</code>. */
    private static boolean isKeyword(String word, List<Word> command) {
        return ProgramTable.mentionedIn(String.join(" ", Word.join(command).texts())).anyMatch(program -> program.hasKeyword(word));
    }

    private boolean isMeantAsName(String text) {
        return WORD.matcher(text).matches() || names.stream().anyMatch(name -> name.latin1().equalsIgnoreCase(text));
    }
}
