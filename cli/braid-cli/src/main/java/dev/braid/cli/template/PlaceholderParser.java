package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Trait;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the placeholders in a command, and distinguishes them from other uses of braces. */
public final class PlaceholderParser {

    /**
     * Matches a position at which any kind of placeholder can start. Braces have a different meaning after certain characters, as in
     * <code>${1}</code>, <code>HEAD@{1}</code> and <code>[0-9]{2}</code>, so those positions are excluded. However, the placeholders in
     * <code>$(date){1}</code> and <code>{{1}..9}</code> are recognized.
     */
    static final String NOT_AFTER_OTHERS = "(?=\\{)(?:(?<![${@\\])])|(?<=\\$\\([^()]{1,200}\\))|(?<=\\{)(?=\\{\\w+}\\.\\.))";

    /**
     * Like {@link #NOT_AFTER_OTHERS}, but also matches after a closing bracket, as in <code>[2024]{.}</code>, unless the braces contain
     * just a number and could be a regex quantifier.
     */
    static final String START = "(?:" + NOT_AFTER_OTHERS + "|(?<=[\\])])(?!\\{\\d+}))";

    /** Matches the symbol of a {@link PathForm}. */
    static final String FORM = "\\.|/\\.?|//";

    /** Matches the placeholders for the input, its parts, the job number and the slot, but not the shell's <code>${#}</code>. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\{}|(?<!\\$)\\{[#%]}|" + START + "\\{(?<position>-?[1-9]\\d{0,8})?(?<form>" + FORM + ")?}");

    /** Matches placeholders that only GNU parallel has: Perl expressions and the ones that {@code --plus} adds. */
    private static final Pattern FOREIGN = Pattern.compile(
            NOT_AFTER_OTHERS + "\\{(?:=.*?=|\\+/|\\+\\.{1,3}|/?\\.{2,3}|0[#%]|##|%%?\\.[^}\\s]*)}", Pattern.DOTALL);

    /** Like {@link #PLACEHOLDER}, but also matches after an at sign. */
    private static final Pattern CANDIDATE = Pattern.compile(PLACEHOLDER.pattern().replace("@", ""));

    /** Matches the Git references that are commonly used with reflog syntax. */
    private static final Pattern GIT_REFERENCE = Pattern.compile("(?:HEAD|\\bstash|\\{})@\\z");

    /** What the parsed words are. Only in a command can braces after an at sign be Git syntax. */
    enum Context {
        COMMAND,
        OPTION_VALUE
    }

    private final Context context;
    private final int maxColumns;
    private final int columns;
    private final ColumnNames names;
    private final List<Integer> earlierColumns = new ArrayList<>();
    private final List<String> ambiguousSymbols = new ArrayList<>();

    /** The end index of the last column placeholder in the current word, or a negative value if there is none. */
    private int lastColumnEnd;

    private PlaceholderParser(Context context, int maxColumns, Job job) {
        this.context = context;
        this.maxColumns = maxColumns;
        this.columns = Math.max(job.arguments().size(), job.columnNames().size());
        this.names = new ColumnNames(job.columnNames());
    }

    /**
     * Parses a command for all jobs that have the same columns as {@code job}.
     *
     * @param maxColumns the highest column number; braces that contain a higher number are literal text
     */
    static ParsedWords parse(List<Bytes> command, Context context, int maxColumns, Job job) {
        var parser = new PlaceholderParser(context, maxColumns, job);
        Pattern pattern = parser.names.addTo(CANDIDATE);
        List<Word> words = new ArrayList<>();
        for (Bytes word : command) {
            parser.lastColumnEnd = Integer.MIN_VALUE;
            words.add(Word.parse(word, pattern, match -> parser.resolve(word.latin1(), match)));
        }
        return new ParsedWords(words, parser.names.problem(words).orElse(""), parser.ambiguousSymbols);
    }

    private Optional<Placeholder> resolve(String word, MatchResult match) {
        Optional<Placeholder> placeholder = names.placeholder(match)
                .or(() -> unnamed(match).filter(_ -> !word.startsWith("@", match.start() - 1) || isReplacedAfterAt(word, match)));
        if (placeholder.orElse(null) instanceof Placeholder.One column) {
            earlierColumns.add(column.position());
            lastColumnEnd = match.end();
        }
        return placeholder;
    }

    /**
     * Returns whether the braces after an at sign are a placeholder, as in the address <code>{1}@{2}</code>, rather than Git reflog syntax,
     * as in <code>{1}@{1}</code>. Records them if they could be either.
     */
    private boolean isReplacedAfterAt(String word, MatchResult match) {
        String position = match.group("position");
        if (position == null && match.group("form") == null) {
            return true;
        }
        if (GIT_REFERENCE.matcher(word).region(0, match.start()).find() || (position != null && columnNumber(match) > columns)) {
            return false;
        }
        if (position != null && !earlierColumns.isEmpty()) {
            int number = Integer.parseInt(position);
            if (lastColumnEnd == match.start() - 1) {
                return earlierColumns.getLast() != number;
            }
            if (number > 1 && earlierColumns.stream().anyMatch(earlier -> earlier != number)) {
                return true;
            }
        }
        if (context == Context.COMMAND) {
            ambiguousSymbols.add(match.group());
        }
        return context == Context.OPTION_VALUE;
    }

    private Optional<Placeholder> unnamed(MatchResult match) {
        return switch (match.group()) {
            case "{#}" -> Optional.of(new Placeholder.JobNumber());
            case "{%}" -> Optional.of(new Placeholder.Slot());
            default -> {
                PathForm form = PathForm.ofSymbol(Objects.requireNonNullElse(match.group("form"), ""));
                String position = match.group("position");
                if (position == null) {
                    yield Optional.of(new Placeholder.All(form));
                }
                yield columnNumber(match) > maxColumns
                        ? Optional.empty()
                        : Optional.of(new Placeholder.One(Integer.parseInt(position), form));
            }
        };
    }

    /** Returns whether the text contains a placeholder. */
    public static boolean hasPlaceholder(Bytes text) {
        return PLACEHOLDER.matcher(text.latin1()).find();
    }

    /** Returns the first placeholder that only GNU parallel supports, or empty if there is none. */
    public static Optional<Bytes> foreignPlaceholder(List<Bytes> command) {
        return matches(FOREIGN, command).findFirst().map(PlaceholderParser::text).or(() -> perlExpression(command));
    }

    /** Returns the first word of a Perl expression that spans several words, or empty if there is none. */
    private static Optional<Bytes> perlExpression(List<Bytes> command) {
        boolean isEnded = command.stream().anyMatch(word -> word.latin1().endsWith("=}"));
        return command.stream().filter(word -> isEnded && word.latin1().startsWith("{=")).findFirst();
    }

    /**
     * Returns the first placeholder that refers to a nonexistent column, such as {@code {2}} with a single input. Inside a longer argument,
     * such braces are treated as literal text (for example, a regex quantifier), unless the command also refers to existing columns.
     */
    public static Optional<Bytes> missingColumn(List<Bytes> command, int columns) {
        List<MatchResult> numbered = matches(PLACEHOLDER, command).filter(match -> match.group("position") != null).toList();
        boolean areOthersKnown = numbered.stream().anyMatch(match -> columnNumber(match) <= columns);
        return numbered.stream()
                .filter(match -> columnNumber(match) > columns && (areOthersKnown || command.contains(text(match))))
                .findFirst()
                .map(PlaceholderParser::text);
    }

    /** Returns whether every number in braces looks like a regex quantifier, as in <code>grep -E 'a{3}'</code>. */
    public static boolean hasOnlyQuantifiers(List<Bytes> command) {
        String text = Bytes.join(command).latin1();
        return ProgramTable.mentionedIn(text).anyMatch(program -> program.has(Trait.USES_REGEX))
                && PLACEHOLDER.matcher(text).results()
                        .filter(match -> match.group("position") != null)
                        .allMatch(match -> text.substring(Math.max(0, match.start() - 1), match.end()).matches("[\\w.]\\{(?!1})\\d+}"));
    }

    /** Returns the column number without its sign, which is the number of columns that the placeholder requires. */
    private static int columnNumber(MatchResult match) {
        return Math.abs(Integer.parseInt(match.group("position")));
    }

    private static Bytes text(MatchResult match) {
        return new Bytes(match.group());
    }

    private static Stream<MatchResult> matches(Pattern pattern, List<Bytes> command) {
        return command.stream().flatMap(argument -> pattern.matcher(argument.latin1()).results());
    }
}
