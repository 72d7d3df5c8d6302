package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.CsvSyntax;
import dev.braid.cli.input.GapCheck;
import dev.braid.cli.input.Header;
import dev.braid.cli.input.LineFormat;
import dev.braid.cli.input.Separator;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.plan.Sources.Origin;
import dev.braid.cli.plan.Sources.Part;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.PosixPattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Parses the input sources, which are given as options or as GNU parallel-style lists after the command. */
final class SourceParser {

    /** An argument that begins a list. */
    private enum ListMarker {
        LINES(":::"),
        PAIRED_LINES(":::+"),
        FILES("::::"),
        PAIRED_FILES("::::+");

        private final String symbol;

        ListMarker(String symbol) {
            this.symbol = symbol;
        }

        static Optional<ListMarker> of(Bytes argument) {
            return Arrays.stream(values()).filter(marker -> marker.symbol.equals(argument.latin1())).findFirst();
        }

        boolean isPaired() {
            return this == PAIRED_LINES || this == PAIRED_FILES;
        }

        List<Origin> origins(List<Bytes> list) throws UsageException {
            if (this == LINES || this == PAIRED_LINES) {
                return List.of(new Origin.Arguments(list));
            }
            if (list.isEmpty()) {
                throw new UsageException("missing file name after " + symbol + "; to pass the values directly, use :::");
            }
            return list.stream().map(SourceParser::file).toList();
        }
    }

    /** The default column separator when {@code --header} is given, as in GNU parallel. */
    private static final Pattern TAB = Pattern.compile("\t");

    private SourceParser() {}

    /** Returns the index of the first list marker, which ends the command, or {@code args.size()} if there is no marker. */
    static int firstListMarker(List<Bytes> args) {
        int at = 0;
        while (at < args.size() && ListMarker.of(args.get(at)).isEmpty()) {
            at++;
        }
        return at;
    }

    /** @param jobs the concurrency limit */
    static Sources parse(CommandArguments args, List<Bytes> lists, int jobs, Console console) throws UsageException {
        List<Part> parts = new ArrayList<>();
        for (GivenOption given : args.options()) {
            if (given.option() == RunOption.ARG_FILE) {
                parts.add(new Part(file(new Bytes(given.value())), false));
            }
        }
        for (int from = 0; from < lists.size(); ) {
            ListMarker marker = ListMarker.of(lists.get(from)).orElseThrow();
            int to = from + 1 + firstListMarker(lists.subList(from + 1, lists.size()));
            if (marker.isPaired() && parts.isEmpty()) {
                throw new UsageException(marker.symbol
                        + " requires a preceding input to pair with; use ::: or ::::");
            }
            marker.origins(lists.subList(from + 1, to)).forEach(origin -> parts.add(new Part(origin, marker.isPaired())));
            from = to;
        }
        if (parts.isEmpty()) {
            parts.add(new Part(new Origin.StandardInput(), false));
        }
        Header header = header(args);
        // Look for a placeholder such as {name}.
        boolean needsNames = Bytes.join(args.operands()).latin1().matches("(?s).*(?<!\\$)\\{[A-Za-z_\\x80-\\xff].*");
        Sources sources = new Sources(
                parts, format(args), header, needsNames, args.has(RunOption.LINK), Blocks.parse(args, parts, header, jobs),
                GroupingParser.parse(args, parts, console), gapScope(args));
        validate(sources, args);
        return sources;
    }

    /** With {@code -N}, the inputs of a group belong together. The other counts come from xargs, which skips empty lines. */
    private static GapCheck.Scope gapScope(CommandArguments args) {
        boolean hasRecords = !args.has(RunOption.MAX_LINES)
                && args.last(RunOption.MAX_ARGS).filter(given -> given.name().equals("-N") || given.name().contains("replace")).isPresent();
        return hasRecords ? GapCheck.Scope.ALL_GROUPS : GapCheck.Scope.GROUPS_WITH_POSITIONS;
    }

    private static Origin file(Bytes name) {
        return name.latin1().equals("-") ? new Origin.StandardInput() : new Origin.File(name);
    }

    private static void validate(Sources sources, CommandArguments args) throws UsageException {
        if (sources.parts().stream().filter(part -> part.origin() instanceof Origin.StandardInput).count() > 1) {
            throw new UsageException("standard input can be read only once; do not specify - more than once");
        }
        boolean hasEmptyList = sources.parts().stream().anyMatch(part -> part.origin() instanceof Origin.Arguments(var lines) && lines.isEmpty());
        if (hasEmptyList && sources.parts().size() > 1) {
            throw new UsageException("a list after ::: is empty, so the others cannot be combined with it; remove it");
        }
        Optional<GivenOption> separator = args.last(RunOption.DELIMITER);
        if (separator.isPresent() && sources.parts().stream().allMatch(part -> part.origin() instanceof Origin.Arguments)) {
            String name = separator.get().name();
            throw new UsageException(name + " has no effect on values after :::, which are already separate arguments; omit " + name);
        }
    }

    private static Separator separator(CommandArguments args) throws UsageException {
        Optional<GivenOption> delimiter = args.last(RunOption.DELIMITER);
        if (args.has(RunOption.NULL)) {
            if (delimiter.isPresent()) {
                throw new UsageException("-0 and " + delimiter.get().name()
                        + ": both set the input delimiter; omit one of them");
            }
            return Separator.NUL;
        }
        return delimiter.isEmpty() ? Separator.NEWLINE_OR_CR : separator(delimiter.get());
    }

    private static Separator separator(GivenOption delimiter) throws UsageException {
        char character = character(delimiter, "must be a single byte, such as , or '\\t' or '\\0'");
        return character == '\n' ? Separator.NEWLINE : new Separator((byte) character, Separator.Mode.BINARY);
    }

    /** Parses a single byte or its escape sequence. */
    private static char character(GivenOption given, String problem) throws UsageException {
        String value = given.value().length() == 1 ? given.value() : Escapes.replace(given.value());
        if (value.length() != 1) {
            throw given.invalid(problem);
        }
        return value.charAt(0);
    }

    private static Header header(CommandArguments args) throws UsageException {
        Optional<GivenOption> header = args.last(RunOption.HEADER);
        if (header.isPresent() && !header.get().value().equals(":")) {
            throw header.get().invalid("only : is supported, which reads the column names from the first line");
        }
        if (args.has(RunOption.SKIP_FIRST_LINE)) {
            return header.isPresent() ? Header.SECOND_LINE : Header.SKIPPED;
        }
        return header.isPresent() ? Header.FIRST_LINE : Header.NONE;
    }

    private static LineFormat format(CommandArguments args) throws UsageException {
        Optional<GivenOption> column = args.last(RunOption.COLSEP);
        if (args.has(RunOption.CSV)) {
            Optional<CsvSyntax> syntax = column.isEmpty() ? Optional.empty() : Optional.of(csvSyntax(column.get()));
            return new LineFormat.Table(syntax, args.has(RunOption.LINK));
        }
        if (column.isPresent()) {
            return new LineFormat.Columns(separator(args), columnPattern(column.get()));
        }
        return args.has(RunOption.HEADER) ? new LineFormat.Columns(separator(args), TAB) : new LineFormat.Whole(separator(args));
    }

    private static CsvSyntax csvSyntax(GivenOption given) throws UsageException {
        char separator = character(given, "must be a single character with --csv, such as ';' or '\\t'");
        if (!CsvSyntax.isSeparator(separator)) {
            throw given.invalid("a quote or a line break cannot separate CSV fields; omit --csv");
        }
        return new CsvSyntax(separator);
    }

    private static Pattern columnPattern(GivenOption given) throws UsageException {
        try {
            Pattern separator = PosixPattern.compile(given.value());
            if (!separator.matcher("").matches()) {
                return separator;
            }
        } catch (PatternSyntaxException e) {
            throw given.invalid("not a regular expression: " + e.getDescription() + "; use a value such as , or '\\t'");
        }
        throw given.invalid("must match at least one character; use a value such as , or '\\t' or '\\|'");
    }
}
