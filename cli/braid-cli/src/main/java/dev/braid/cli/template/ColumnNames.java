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

    /** Matches one word, in UTF-8. */
    private static final Pattern WORD = Pattern.compile("[a-zA-Z_\\x80-\\xff][\\w\\x80-\\xff-]*");

    private final List<Bytes> names;

    ColumnNames(List<Bytes> names) {
        this.names = names;
    }

    /** Returns a pattern that matches the placeholders with these names too. */
    Pattern addTo(Pattern others) {
        if (names.isEmpty()) {
            return others;
        }
        String anyName = names.stream()
                .map(Bytes::latin1)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> name.isEmpty() ? "(?!)" : Pattern.quote(name)) // {} is no column's name
                .collect(Collectors.joining("|"));
        // Names count after an at sign too, except for numbers, which may belong to HEAD@{1}.
        return Pattern.compile("(?:" + PlaceholderParser.START + "|(?<=@)(?!\\{\\d+}))"
                + "\\{(?<name>" + anyName + ")(?<nameForm>" + PlaceholderParser.FORM + "|)}|" + others.pattern());
    }

    /** Returns the placeholder for a match of that pattern; empty if it has matched no name. */
    Optional<Placeholder> placeholder(MatchResult match) {
        return Optional.ofNullable(names.isEmpty() ? null : match.group("name"))
                .map(name -> new Placeholder.One(names.indexOf(new Bytes(name)) + 1, PathForm.ofSymbol(match.group("nameForm"))));
    }

    /** Returns a message about the first name in a command that no column has. */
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

    /** Recognizes awk's <code>{print}</code>. */
    private static boolean isKeyword(String word, List<Word> command) {
        return ProgramTable.mentionedIn(String.join(" ", Word.join(command).texts())).anyMatch(program -> program.hasKeyword(word));
    }

    private boolean isMeantAsName(String text) {
        return WORD.matcher(text).matches() || names.stream().anyMatch(name -> name.latin1().equalsIgnoreCase(text));
    }
}
