package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Grouping.Ambiguity;
import dev.braid.cli.input.Grouping.Splitting;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.template.PlaceholderParser;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;

/** Parses the options that group several inputs into one job, or split one line into several inputs. */
final class GroupingParser {

    private static final List<RunOption> OTHER_SEPARATORS =
            List.of(RunOption.NULL, RunOption.DELIMITER, RunOption.COLSEP, RunOption.CSV, RunOption.HEADER);

    private final CommandArguments args;
    private final List<Sources.Part> parts;

    /** Whichever of {@code -n}, {@code -N} and {@code -L} was given last. */
    private final Optional<GivenOption> count;

    private GroupingParser(CommandArguments args, List<Sources.Part> parts) {
        this.args = args;
        this.parts = parts;
        this.count = args.options().stream()
                .filter(given -> given.option() == RunOption.MAX_ARGS || given.option() == RunOption.MAX_LINES)
                .reduce((_, last) -> last);
    }

    /** Parses the grouping options. With {@code --pipe}, {@code -N} and {@code -L} are handled by {@link Blocks} instead. */
    static Grouping parse(CommandArguments args, List<Sources.Part> parts, Console console) throws UsageException {
        if (args.has(RunOption.PIPE) || args.has(RunOption.PIPE_PART)) {
            return new Grouping(1, Expansion.JOINED, Splitting.NONE, Ambiguity.IGNORE);
        }
        var parser = new GroupingParser(args, parts);
        int size = parser.size(console);
        Splitting splitting = parser.splitting();
        var grouping = new Grouping(size, parser.expansion(size, splitting), splitting, parser.ambiguity(size));
        if (grouping.formsBatches() && args.operands().isEmpty()) {
            throw new UsageException("missing command; grouped or split inputs are never run as commands. To print them, use echo");
        }
        return grouping;
    }

    /** Returns the maximum number of arguments of a job, which decides whether <code>{3}</code> is a placeholder. */
    static int columns(CommandArguments args, Sources sources) {
        Grouping grouping = sources.grouping();
        if (grouping.expansion() == Expansion.JOINED || PlaceholderParser.hasOnlyQuantifiers(args.operands())) {
            return sources.maxColumns();
        }
        long perInput = grouping.splitting() == Splitting.LINES_OF_WORDS ? Integer.MAX_VALUE : sources.maxColumns();
        return (int) Math.min(Integer.MAX_VALUE, perInput * grouping.size());
    }

    private int size(Console console) throws UsageException {
        if (count.isEmpty()) {
            return args.has(RunOption.FILL) || args.has(RunOption.FILL_ONCE) ? Grouping.AS_MANY_AS_FIT : 1;
        }
        GivenOption given = count.get();
        if (!given.value().matches("0|[1-9]\\d{0,8}")) {
            throw given.invalid("not a number of inputs per job; use a value such as 2, or -X for as many as fit");
        }
        int size = Math.max(1, Integer.parseInt(given.value()));
        int replaceIndex = args.last(RunOption.REPLACE).map(args.options()::lastIndexOf).orElse(-1);
        if (size > 1 && isKnownToXargs(given) && replaceIndex > args.options().lastIndexOf(given)) {
            console.printError("braid run: " + given.name() + " " + size + " is ignored because -I follows it, as in xargs; "
                    + "to pass " + size + " inputs to each job, use -N " + size);
            return 1;
        }
        return size;
    }

    private Splitting splitting() throws UsageException {
        if (!args.has(RunOption.SPLIT_WORDS)) {
            return Splitting.NONE;
        }
        Optional<GivenOption> other = otherSeparator();
        if (other.isPresent()) {
            throw new UsageException("--split-words and " + other.get().name() + ": both define how the input is split; omit one of them");
        }
        if (parts.size() > 1) {
            throw new UsageException("--split-words requires a single input; to split several into columns, use --colsep ' +'");
        }
        if (args.has(RunOption.REPLACE)) {
            return Splitting.UNQUOTED_LINES;
        }
        return countsLines() ? Splitting.LINES_OF_WORDS : Splitting.WORDS;
    }

    private Expansion expansion(int size, Splitting splitting) {
        if (size == 1 && splitting != Splitting.LINES_OF_WORDS) {
            return Expansion.JOINED;
        }
        boolean repeats = args.has(RunOption.FILL) || countsLines() || count.filter(given -> !isKnownToXargs(given)).isPresent();
        return repeats ? Expansion.REPEATED : Expansion.SPLIT;
    }

    private Ambiguity ambiguity(int size) {
        boolean isReadableByXargs = parts.size() == 1 && !(parts.getFirst().origin() instanceof Sources.Origin.Arguments);
        if (!isReadableByXargs || args.operands().isEmpty() || args.has(RunOption.SPLIT_WORDS) || otherSeparator().isPresent()) {
            return Ambiguity.IGNORE;
        }
        if (args.has(RunOption.REPLACE) || count.filter(given -> given.value().equals("0")).isPresent()) {
            return args.has(RunOption.REPLACE) ? Ambiguity.WARN_OF_QUOTES : Ambiguity.IGNORE;
        }
        if (count.filter(GroupingParser::isKnownToXargs).isEmpty()) {
            String command = Bytes.join(args.operands()).latin1();
            boolean maySplitItself = command.contains("$") || ProgramTable.mentionedIn(command)
                    .anyMatch(program -> program.has(Trait.SHELL) || program.has(Trait.JOINS_CODE) || program.has(Trait.OWN_PLACEHOLDERS));
            boolean overwrites = ProgramTable.mentionedIn(command).anyMatch(program -> program.has(Trait.OVERWRITES));
            return maySplitItself ? Ambiguity.IGNORE : overwrites ? Ambiguity.REFUSE_FILE_LISTS : Ambiguity.WARN_OF_FILE_LISTS;
        }
        return size == 1 ? Ambiguity.WARN : Ambiguity.REFUSE;
    }

    private Optional<GivenOption> otherSeparator() {
        return args.options().stream().filter(given -> OTHER_SEPARATORS.contains(given.option())).findFirst();
    }

    private boolean countsLines() {
        return count.filter(given -> given.option() == RunOption.MAX_LINES).isPresent();
    }

    /** Only GNU parallel has {@code -N} and its long forms. */
    private static boolean isKnownToXargs(GivenOption count) {
        return !count.name().equals("-N") && !count.name().contains("replace");
    }
}
