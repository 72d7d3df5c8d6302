package dev.braid.cli.task;

import dev.braid.cli.text.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of columns, which placeholders may use in place of their numbers: {@code {name}}, {@code {name.}}, {@code {name//}}. */
final class ColumnNames {

    /** Matches braces that may hold a name, but not curl's <code>%{http_code}</code>. */
    private static final Pattern BRACES = Pattern.compile(Template.NOT_AFTER_OTHERS + "(?<!%)\\{([^{}]+?)(?:" + Template.FORM + ")?}");

    /** Matches one word, in UTF-8. */
    private static final Pattern WORD = Pattern.compile("[a-zA-Z_\\x80-\\xff][\\w\\x80-\\xff-]*");

    private final List<Bytes> names;

    ColumnNames(List<Bytes> names) {
        this.names = names;
    }

    /** Returns the command with numbers in place of names. */
    List<Bytes> toNumbers(List<Bytes> command) {
        String anyName = names.stream()
                .map(Bytes::latin1)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> name.isEmpty() ? "(?!)" : Pattern.quote(name)) // {} is no column's name
                .collect(Collectors.joining("|"));
        Pattern placeholder = Pattern.compile(Template.NOT_AFTER_OTHERS + "\\{(" + anyName + ")(" + Template.FORM + ")?}");
        return command.stream().map(argument -> new Bytes(placeholder.matcher(argument.latin1()).replaceAll(this::toNumber))).toList();
    }

    private String toNumber(MatchResult match) {
        String form = match.group(2) == null ? "" : match.group(2);
        return Matcher.quoteReplacement("{" + (names.indexOf(new Bytes(match.group(1))) + 1) + form + "}");
    }

    /** Returns what is wrong with a command in which numbers have replaced the names: the first name that no column has. */
    Optional<String> problem(List<Bytes> command) {
        return command.stream()
                .flatMap(argument -> BRACES.matcher(argument.latin1()).results())
                .filter(braces -> isMeantAsName(braces.group(1)))
                .findFirst()
                .map(braces -> new Bytes(braces.group()) + ": no column has this name; there are "
                        + names.stream().map(name -> "{" + name + "}").collect(Collectors.joining(", "))
                        + ". If the braces are text, as for awk, put a blank after the first");
    }

    private boolean isMeantAsName(String text) {
        return WORD.matcher(text).matches() || names.stream().anyMatch(name -> name.latin1().equalsIgnoreCase(text));
    }
}
