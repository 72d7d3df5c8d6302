package dev.braid.cli.task;

import dev.braid.cli.input.Line;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The command with placeholders for the line, its parts, its number and its slot. Without placeholders, the line becomes the last argument.
 * Without a command, each line is itself a command for the shell.
 */
public final class Template {

    /** After these characters, braces have another meaning, as in <code>${1}</code>, <code>HEAD@{1}</code> and <code>[0-9]{2}</code>. */
    static final String NOT_AFTER_OTHERS = "(?<![${@\\])])";

    /** Matches the symbol of a {@link PathForm}. */
    static final String FORM = "\\.|/\\.?|//";

    /** Matches the line, its number and slot (but not the shell's <code>${#}</code>), and parts of the line. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\{}|(?<!\\$)\\{[#%]}|" + NOT_AFTER_OTHERS + "\\{(?<position>-?[1-9]\\d{0,8})?(?<form>" + FORM + ")?}");

    /** Matches placeholders that only GNU parallel has: Perl expressions and those of its option {@code --plus}. */
    private static final Pattern FOREIGN = Pattern.compile(
            NOT_AFTER_OTHERS + "\\{(?:=.*?=|\\+/|\\+\\.{1,3}|/?\\.{2,3}|0[#%]|##|%%?\\.[^}\\s]*)}", Pattern.DOTALL);

    private static final Bytes LINE = Bytes.of("{}");

    /** One argument of the command: texts with a placeholder between each two. */
    private record Argument(List<String> texts, List<Placeholder> placeholders) {

        void fill(Line line, int slot, List<Bytes> command) {
            if (placeholders.isEmpty()) {
                command.add(new Bytes(texts.getFirst()));
                return;
            }
            if (placeholders.size() == 1 && texts.stream().allMatch(String::isEmpty)) {
                command.addAll(placeholders.getFirst().values(line, slot));
                return;
            }
            StringBuilder text = new StringBuilder(texts.getFirst());
            for (int i = 0; i < placeholders.size(); i++) {
                text.append(Bytes.join(placeholders.get(i).values(line, slot)).latin1()).append(texts.get(i + 1));
            }
            command.add(new Bytes(text.toString()));
        }
    }

    /**
     * How a command refers to the line.
     *
     * @param pattern matches what may be a placeholder
     * @param appendsLine whether the line becomes the last argument if there is no placeholder
     */
    private record Syntax(Pattern pattern, Function<Matcher, Optional<Placeholder>> toPlaceholder, boolean appendsLine) {

        static Syntax ofColumns(int columns, boolean appendsLine) {
            return new Syntax(PLACEHOLDER, match -> placeholder(match, columns), appendsLine);
        }
    }

    /** This template for lines whose columns have names. */
    private record Named(List<Bytes> names, Template template, String problem) {}

    private final List<Bytes> command;
    private final Syntax syntax;
    private final List<Argument> arguments;
    private final boolean appendsLine;
    private final Function<Bytes, String> check;

    /** A cache, written by any thread that fills it; a race only repeats the work. */
    private volatile Named latestNamed = new Named(List.of(), this, "");

    private Template(List<Bytes> command, Syntax syntax, Function<Bytes, String> check) {
        this.command = command;
        this.syntax = syntax;
        this.arguments = command.stream().map(argument -> parse(argument.latin1(), syntax)).toList();
        this.appendsLine = syntax.appendsLine() && arguments.stream().allMatch(argument -> argument.placeholders().isEmpty());
        this.check = check;
    }

    private Template(List<Bytes> command, Syntax syntax) {
        this(command, syntax, _ -> "");
    }

    /**
     * Creates a template for a command with or without placeholders.
     *
     * @param columns the maximum number of arguments of a line; braces with a higher number are text
     */
    public static Template of(List<Bytes> command, int columns) {
        return new Template(command, Syntax.ofColumns(columns, true));
    }

    /** Creates a template for words with placeholders, to which the line is not appended. */
    public static Template ofText(List<Bytes> words, int columns) {
        return new Template(words, Syntax.ofColumns(columns, false));
    }

    /** Creates a template for lines that are commands themselves. */
    public static Template ofScripts(ScriptShell shell) {
        Syntax script = new Syntax(PLACEHOLDER, _ -> Optional.of(new Placeholder.Script()), false);
        return new Template(Stream.concat(shell.command().stream(), Stream.of(LINE)).toList(), script, shell::problem);
    }

    /** Creates a template in which only {@code text} stands for the line. */
    public static Template withPlaceholder(Bytes text, List<Bytes> command) {
        Placeholder line = new Placeholder.All(PathForm.WHOLE);
        return new Template(command, new Syntax(Pattern.compile(text.latin1(), Pattern.LITERAL), _ -> Optional.of(line), false));
    }

    /** Returns a template in which bash runs the program, which is a function that it has exported. */
    public Template callingFunction() {
        Bytes name = command.getFirst();
        Stream<Bytes> call = Stream.of(Bytes.of("bash"), Bytes.of("-c"), new Bytes(name.latin1() + " \"$@\""), name);
        return new Template(Stream.concat(call, command.stream().skip(1)).toList(), syntax);
    }

    private static Argument parse(String argument, Syntax syntax) {
        List<String> texts = new ArrayList<>();
        List<Placeholder> placeholders = new ArrayList<>();
        int from = 0;
        for (Matcher match = syntax.pattern().matcher(argument); match.find(); ) {
            Optional<Placeholder> placeholder = syntax.toPlaceholder().apply(match);
            if (placeholder.isPresent()) {
                texts.add(argument.substring(from, match.start()));
                placeholders.add(placeholder.get());
                from = match.end();
            }
        }
        texts.add(argument.substring(from));
        return new Argument(texts, placeholders);
    }

    private static Optional<Placeholder> placeholder(Matcher match, int columns) {
        return switch (match.group()) {
            case "{#}" -> Optional.of(new Placeholder.LineNumber());
            case "{%}" -> Optional.of(new Placeholder.Slot());
            default -> {
                PathForm form = PathForm.ofSymbol(Objects.requireNonNullElse(match.group("form"), ""));
                String position = match.group("position");
                if (position == null) {
                    yield Optional.of(new Placeholder.All(form));
                }
                yield columnNumber(match) > columns ? Optional.empty() : Optional.of(new Placeholder.One(Integer.parseInt(position), form));
            }
        };
    }

    /** Returns whether a text contains a placeholder. */
    public static boolean hasPlaceholder(Bytes text) {
        return PLACEHOLDER.matcher(text.latin1()).find();
    }

    /** Returns the first placeholder that only GNU parallel supports; empty if there is none. */
    public static Optional<Bytes> foreignPlaceholder(List<Bytes> command) {
        return matches(FOREIGN, command).findFirst().map(Template::text).or(() -> perlExpression(command));
    }

    /** Returns a Perl expression that consists of several words; empty if there is none. */
    private static Optional<Bytes> perlExpression(List<Bytes> command) {
        boolean isEnded = command.stream().anyMatch(word -> word.latin1().endsWith("=}"));
        return command.stream().filter(word -> isEnded && word.latin1().startsWith("{=")).findFirst();
    }

    /**
     * Returns a placeholder for a column that no line has, like {@code {2}} with a single input; empty if there is none. Within a longer
     * argument it is taken for text, such as a regular expression, unless the command also has placeholders for existing columns.
     */
    public static Optional<Bytes> missingColumn(List<Bytes> command, int columns) {
        List<MatchResult> numbered = matches(PLACEHOLDER, command).filter(match -> match.group("position") != null).toList();
        boolean areOthersKnown = numbered.stream().anyMatch(match -> columnNumber(match) <= columns);
        return numbered.stream()
                .filter(match -> columnNumber(match) > columns && (areOthersKnown || command.contains(text(match))))
                .findFirst()
                .map(Template::text);
    }

    /** Returns the number of the column, counted from its end of the line. */
    private static int columnNumber(MatchResult match) {
        return Math.abs(Integer.parseInt(match.group("position")));
    }

    private static Bytes text(MatchResult match) {
        return new Bytes(match.group());
    }

    private static Stream<MatchResult> matches(Pattern pattern, List<Bytes> command) {
        return command.stream().flatMap(argument -> pattern.matcher(argument.latin1()).results());
    }

    /** Returns the program if it is certainly the same for all lines. */
    public Optional<Bytes> fixedProgram() {
        boolean isFixed = arguments.getFirst().placeholders().isEmpty();
        return Optional.of(command.getFirst()).filter(program -> isFixed && !program.latin1().startsWith("{")); // that may be the name of a column
    }

    /** Returns why no command can be run for a line; empty if one can. */
    public String problem(Line line) {
        String problem = named(line.columnNames()).problem();
        return problem.isEmpty() ? check.apply(line.content()) : problem;
    }

    /** Returns the command for a line. The content of the line is never searched for placeholders. */
    public List<Bytes> fill(Line line, int slot) {
        return named(line.columnNames()).template().fillNumbered(line, slot);
    }

    /** Returns the text for a line, if this is a template of a text. */
    public Bytes fillText(Line line, int slot) {
        return Bytes.join(fill(line, slot));
    }

    private Named named(List<Bytes> names) {
        Named named = latestNamed;
        if (!named.names().equals(names) && syntax.pattern() == PLACEHOLDER) {
            var columns = new ColumnNames(names);
            List<Bytes> numbered = columns.toNumbers(command);
            named = new Named(names, new Template(numbered, syntax), columns.problem(numbered).orElse(""));
            latestNamed = named;
        }
        return named;
    }

    private List<Bytes> fillNumbered(Line line, int slot) {
        List<Bytes> filled = new ArrayList<>(arguments.size() + 1);
        arguments.forEach(argument -> argument.fill(line, slot, filled));
        if (appendsLine) {
            filled.addAll(line.arguments());
        }
        return filled;
    }
}
