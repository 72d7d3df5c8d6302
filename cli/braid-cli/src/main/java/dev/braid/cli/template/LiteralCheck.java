package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline.Argument;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds text that GNU parallel or its shell would interpret, but that Braid passes to the program unchanged. The command is rejected if the
 * context shows that the text is a mistake. If the program may expect such text, it causes only a warning.
 */
final class LiteralCheck {

    /** Matches a word with a substitution, a leading variable or tilde, or enclosing quotes. */
    private static final Pattern EXPANSION = Pattern.compile("\\$\\(.*\\)|`.*`|^~/|^\\$\\{?[A-Z]|^([\"'])[^\"']*\\1$");

    /** Matches a word that seems to hold several arguments. */
    private static final Pattern SEVERAL_WORDS = Pattern.compile("^--?\\w[\\w-]* +\\S|^\\S*\\{}\\S* +--?[a-zA-Z]");

    /** Matches a word with no other blanks than those in arithmetic, or in the substitution of the command in group 1. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\S*(?:\\$\\(\\(.*\\)\\)|(?:\\$\\(|`)([\\w./-]+) .*[)`])\\S*");

    private static final Pattern GIT = Pattern.compile("\\b(?:git|gitk|tig)\\s");

    private final MarkedCommand command;
    private final CommandSettings settings;
    private final Job job;
    private final Predicate<String> isCommand;

    /** The call that the typed words make; only its first word if the command is a script, whose syntax the shell does interpret. */
    private final ProgramCall call;

    /** @param isCommand tests whether a shell would find a command with the given name */
    LiteralCheck(MarkedCommand command, CommandSettings settings, Job job, Predicate<String> isCommand) {
        this.command = command;
        this.settings = settings;
        this.job = job;
        this.isCommand = isCommand;
        this.call = new ProgramCall(command.isScript() ? command.plainWords().subList(0, 1) : command.plainWords());
    }

    /** Returns an error message with a corrected command if an operator, an expansion or a placeholder is left as text by mistake. */
    Optional<String> refusal() {
        Optional<String> unknownColumn =
                leftovers().stream().map(command::symbol).filter(symbol -> !symbol.matches("[{}\\d./-]+")).findFirst();
        if (unknownColumn.isPresent() && settings.replaceText().isEmpty()) {
            return unknownColumn.map(new ColumnNames(job.columnNames())::describeUnknown);
        }
        return arguments().filter(at -> call.overwrites() && ShellOperators.isOperatorAsFile(call, at))
                .mapToObj(at -> passedAsText(at) + " and any words after it for files, which it may delete or overwrite")
                .findFirst()
                .or(() -> arguments().filter(at -> ShellOperators.isMeantForShell(call, at, isCommand) || isMeantAsExpansion(at))
                        .mapToObj(at -> passedAsText(at) + " literally")
                        .findFirst())
                .or(() -> argumentsWithLeftovers().findFirst().map(this::leftAsText))
                .map(this::withRemedy);
    }

    /** Returns a warning about the first text that may be meant for a shell or as a placeholder. */
    Optional<String> warning() {
        String ignored = call.has(Trait.PRINTS_ARGUMENTS) ? "^[\"']" : ""; // echo '"{}"' is meant to print the quotes
        return arguments()
                .filter(at -> ShellOperators.isOperator(call, at) || (isOrdinary(at) && Stream.of(EXPANSION, SEVERAL_WORDS)
                        .anyMatch(syntax -> syntax.matcher(call.words().get(at).replaceFirst(ignored, "")).find())))
                .mapToObj(at -> command.typed(command.words().get(at)) + " is passed to " + command.typed(command.words().getFirst())
                        + " as an argument, because no shell runs the command; to use a shell, quote the whole command, "
                        + "as in 'sort {} | uniq > {}.out'. If the text is meant literally, add -q")
                .findFirst()
                .or(() -> settings.replaceText().flatMap(_ -> disabledPlaceholderWarning()))
                .or(() -> command.ambiguousSymbols().stream().findFirst().map(symbol -> "@" + symbol + " is left as text, as in Git's "
                        + "HEAD@{1}; to insert the input there, use @{}, or @\"" + symbol + "\" in a quoted command"));
    }

    /** Returns the words that {@link GlobCheck} should check. */
    List<GlobCheck.Candidate> globs(List<Word> words) {
        return arguments()
                .filter(at -> !call.has(Trait.OWN_GLOBS) && GlobCheck.mayBeGlob(call.words().get(at)))
                .filter(at -> isOrdinary(at) || call.writes(at))
                .mapToObj(at -> new GlobCheck.Candidate(words.get(at), Optional.of(at).filter(this::isMeantAsGlob)
                        .map(_ -> withRemedy(passedAsText(at) + " literally instead of the files that match it"))))
                .toList();
    }

    private IntStream arguments() {
        return IntStream.range(1, call.words().size());
    }

    /** Returns whether a word contains a placeholder and is not known to be code or text that the program interprets itself. */
    private boolean isOrdinary(int at) {
        return Markers.indexesIn(command.words().get(at)).anyMatch(index -> !command.isLeftover(index)) && !call.isOwnSyntax(at);
    }

    private boolean isMeantAsExpansion(int at) {
        String word = call.words().get(at);
        if (!EXPANSION.matcher(word).find() || !isOrdinary(at) || call.has(Trait.OWN_OPERATORS)) {
            return false;
        }
        Matcher substitution = SUBSTITUTION.matcher(word);
        return (isWrittenFile(at) && !word.contains(":")) // a remote shell expands host:$(…)
                || (substitution.matches() && (substitution.group(1) == null || isCommand.test(substitution.group(1))));
    }

    /** Brackets are common in file names, so they count only around a range. */
    private boolean isMeantAsGlob(int at) {
        return isWrittenFile(at) && !call.has(Trait.OWN_GLOBS) && call.words().get(at).matches("(?s).*(?:[*?]|\\[\\w-\\w]).*");
    }

    /** A program that only reads a file needs no check, because it fails if the name is wrong. An interpreter's script may expand it. */
    private boolean isWrittenFile(int at) {
        return call.writes(at) && !call.has(Trait.INTERPRETER);
    }

    /** Returns the indexes of the leftovers that are meant as placeholders. */
    private List<Integer> leftovers() {
        return argumentsWithLeftovers().flatMapToInt(this::leftovers).distinct().boxed().toList();
    }

    private Stream<Argument> argumentsWithLeftovers() {
        return command.hasLeftovers()
                ? Stream.concat(command.outline().writtenFiles(), command.outline().plainArguments())
                        .filter(argument -> leftovers(argument).findAny().isPresent())
                : Stream.empty();
    }

    private IntStream leftovers(Argument argument) {
        boolean isWritten = command.outline().writtenFiles().anyMatch(argument::equals);
        return Markers.indexesIn(argument.word())
                .filter(index -> command.isLeftover(index) && (isWritten || isMeantAsPlaceholder(argument.word(), index)));
    }

    /**
     * Rules out the other meanings of braces: Git's <code>main@{1}</code>, a regex quantifier, a format string, and the <code>{}</code>
     * that is the usual reason for using {@code -I}.
     */
    private boolean isMeantAsPlaceholder(String word, int index) {
        String symbol = command.symbol(index);
        String before = word.substring(0, word.indexOf(Markers.of(index)));
        if (settings.replaceText().isEmpty()) {
            String line = String.join(" ", command.words());
            return before.endsWith("@") && !GIT.matcher(line.substring(0, line.indexOf(Markers.of(index)))).find();
        }
        return symbol.matches("\\{-?\\d{1,9}}")
                ? Math.abs(Integer.parseInt(symbol.replaceAll("[{}]", ""))) <= job.arguments().size()
                        && !before.matches("(?s).*[\\w.@\\])]") && !word.contains("{0}")
                : !symbol.equals("{}");
    }

    private String passedAsText(int at) {
        String word = ShellQuoter.quote(command.typed(command.words().get(at)));
        return "no shell runs the command, so " + call.program() + " would take " + word;
    }

    private String leftAsText(Argument argument) {
        Bytes symbol = new Bytes(command.symbol(leftovers(argument).findFirst().orElseThrow()));
        return symbol + " is left as text " + (settings.replaceText().isPresent() ? "with -I" : "after ], ) or @") + ", so "
                + argument.program() + " would take " + command.typed(argument.word()) + " literally";
    }

    private String withRemedy(String reason) {
        List<Integer> expansions = arguments().filter(at -> isMeantAsExpansion(at) || isMeantAsGlob(at)).boxed().toList();
        return reason + ". If that is intended, " + (command.isScript() ? "put a backslash before each brace, outside quotes" : "add -q")
                + "; otherwise use this command: " + new Correction(command, settings, leftovers(), expansions, isCommand).commandLine();
    }

    private Optional<String> disabledPlaceholderWarning() {
        List<Bytes> words = command.words().stream()
                .map(word -> new Bytes(Markers.replace(word, index -> command.isLeftover(index) ? command.symbol(index) : "{}")))
                .toList();
        return PlaceholderParser.parse(words, PlaceholderParser.Context.COMMAND, job.arguments().size(), job).words().stream()
                .flatMap(word -> word.symbols().stream())
                .filter(symbol -> !symbol.equals("{}"))
                .findFirst()
                .map(symbol -> new Bytes(symbol) + " is left as text, because -I disables the other placeholders; "
                        + "to have it replaced, omit -I and use {} for the line");
    }
}
