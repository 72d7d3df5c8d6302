package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.BlockCutter;
import dev.braid.cli.input.BlockSource;
import dev.braid.cli.input.FilePartSource;
import dev.braid.cli.input.Header;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.PagePool;
import dev.braid.cli.input.RecordBoundary;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.plan.Sources.Origin;
import dev.braid.cli.plan.Sources.Part;
import dev.braid.cli.process.PipeGuard;
import dev.braid.cli.text.SizeText;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings for {@code --pipe} and {@code --pipe-part}, which split the input into blocks that jobs read from standard input.
 *
 * @param size the block size in bytes; a negative value {@code -n} means {@code n} blocks per job slot
 * @param records the number of records per block, or 0 for as many as fit
 * @param lines the value of {@code -L}. The job log stores it as a factor of {@code records}, unless that is 0
 * @param isInPlace whether blocks are read directly from the file instead of being buffered first ({@code --pipe-part})
 * @param jobs the concurrency limit
 */
record Blocks(long size, int records, int lines, RecordBoundary boundary, Header header, boolean isInPlace, int jobs) {

    private static final long DEFAULT_SIZE = 1L << 20;

    /** Options that turn lines into arguments, and therefore cannot be used with blocks. */
    private static final List<RunOption> OF_LINES = List.of(
            RunOption.COLSEP, RunOption.CSV, RunOption.NULL, RunOption.DELIMITER, RunOption.LINK, RunOption.REPLACE,
            RunOption.FILL, RunOption.FILL_ONCE, RunOption.SPLIT_WORDS);

    /** Parses the block options. Returns empty if neither {@code --pipe} nor {@code --pipe-part} was given. */
    static Optional<Blocks> parse(CommandArguments args, List<Part> parts, Header header, int jobs) throws UsageException {
        Optional<GivenOption> pipe = args.last(RunOption.PIPE_PART).or(() -> args.last(RunOption.PIPE));
        for (RunOption option : List.of(RunOption.BLOCK, RunOption.RECORD_START, RunOption.RECORD_END)) {
            if (pipe.isEmpty() && args.has(option)) {
                throw new UsageException(args.last(option).orElseThrow().name() + " has no effect without --pipe or --pipe-part; add one of them");
            }
        }
        if (pipe.isEmpty()) {
            return Optional.empty();
        }
        String name = pipe.get().name();
        for (RunOption option : OF_LINES) {
            if (args.has(option)) {
                throw new UsageException(name + " and " + args.last(option).orElseThrow().name()
                        + ": with " + name + ", jobs read blocks from standard input instead of taking lines as arguments; "
                        + "omit one of the options");
            }
        }
        boolean isInPlace = args.has(RunOption.PIPE_PART);
        Origin first = parts.getFirst().origin();
        boolean isReadable = first instanceof Origin.File || (first instanceof Origin.StandardInput && !isInPlace);
        if (!isReadable || parts.size() > 1) {
            throw new UsageException(
                    name + ": requires exactly one " + (isInPlace ? "file; use -a FILE" : "input: standard input, or -a FILE"));
        }
        if (args.has(RunOption.CLUSTER)) {
            throw new UsageException("--cluster and " + name + ": jobs on a cluster cannot read standard input; omit one of the options");
        }
        if (args.operands().isEmpty()) {
            throw new UsageException(name + ": missing command; add one that reads standard input, as in braid run " + name + " wc -l");
        }
        int lines = linesPerRecord(args);
        int records = (int) Math.min(Integer.MAX_VALUE, (long) lines * records(args, isInPlace));
        RecordBoundary boundary = lines > 1 && records == 0 ? boundaryAfterLines(args, lines) : boundary(args);
        return Optional.of(new Blocks(size(args, isInPlace), records, lines, boundary, header, isInPlace, Math.max(1, jobs)));
    }

    private static long size(CommandArguments args, boolean isInPlace) throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.BLOCK);
        if (given.isEmpty()) {
            return DEFAULT_SIZE;
        }
        boolean isNumber = isInPlace && given.get().value().startsWith("-");
        OptionalLong size = SizeText.parse(given.get().value().substring(isNumber ? 1 : 0));
        if (size.isEmpty() || size.getAsLong() == 0) {
            throw given.get().invalid("not a size; use a value such as 10M, or -1 with --pipe-part for one block per job slot");
        }
        return isNumber ? -size.getAsLong() : size.getAsLong();
    }

    private static int linesPerRecord(CommandArguments args) throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.MAX_LINES);
        if (given.isEmpty()) {
            return 1;
        }
        if (args.has(RunOption.PIPE_PART)) {
            throw given.get().invalid("--pipe-part does not count lines; use --pipe, or mark the records with --recstart");
        }
        if (!given.get().value().matches("\\d{1,9}")) {
            throw given.get().invalid("must be the number of lines in a record; for example, use -L 4 for FASTQ");
        }
        return Math.max(1, Integer.parseInt(given.get().value()));
    }

    private static int records(CommandArguments args, boolean isInPlace) throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.MAX_ARGS);
        if (given.isEmpty()) {
            return 0;
        }
        if (isInPlace || !given.get().value().matches("[1-9]\\d{0,8}")) {
            throw given.get().invalid(
                    "must be the number of records in a block, and requires --pipe because --pipe-part does not count records");
        }
        return Integer.parseInt(given.get().value());
    }

    private static RecordBoundary boundaryAfterLines(CommandArguments args, int lines) throws UsageException {
        if (!boundary(args).equals(RecordBoundary.NEWLINE)) {
            throw args.last(RunOption.MAX_LINES).orElseThrow()
                    .invalid("--recstart and --recend also define what a record is; omit them, or use -N for the records per block");
        }
        return RecordBoundary.afterLines(lines);
    }

    private static RecordBoundary boundary(CommandArguments args) {
        Optional<String> start = args.last(RunOption.RECORD_START).map(given -> Escapes.replace(given.value()));
        Optional<String> end = args.last(RunOption.RECORD_END).map(given -> Escapes.replace(given.value()));
        return start.isEmpty() && end.isEmpty() ? RecordBoundary.NEWLINE : new RecordBoundary(end.orElse(""), start.orElse(""));
    }

    /** Opens the input, and returns a source with one job per block. */
    JobSource open(Origin origin, Console console, PipeGuard pipes) {
        if (!isInPlace) {
            InputStream in = pipes.guard(origin instanceof Origin.File file ? file.read() : console.in());
            var pool = new PagePool(console.machine().memoryLimits(), console.temporaryFolder());
            var cutter = new BlockCutter(size, records / lines, new RecordBoundary(boundary.end(), boundary.start(), lines));
            return new BlockSource(in, cutter, header, pool);
        }
        Origin.File file = (Origin.File) origin;
        try {
            return new FilePartSource(file.name(), this::partSize, boundary, header);
        } catch (IOException e) {
            throw new InputException(file.name() + ": cannot be read: " + e.getMessage());
        }
    }

    private long partSize(long fileSize) {
        return size > 0 ? size : Math.max(1, Math.ceilDiv(fileSize, -size * jobs));
    }
}
