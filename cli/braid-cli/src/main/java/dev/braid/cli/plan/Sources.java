package dev.braid.cli.plan;

import dev.braid.cli.console.Console;
import dev.braid.cli.input.CrossProductSource;
import dev.braid.cli.input.GapCheck;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Header;
import dev.braid.cli.input.HeaderSource;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.LineFormat;
import dev.braid.cli.input.LinkedSource;
import dev.braid.cli.input.MappedSource;
import dev.braid.cli.input.PairedSource;
import dev.braid.cli.input.Separator;
import dev.braid.cli.input.SpillStore;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.process.PipeGuard;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The input sources of a run.
 *
 * @param parts the sources in order; each source is combined with the preceding sources
 * @param header whether each part starts with column names. As in GNU parallel, {@code --skip-first-line} affects only the first part
 * @param needsNames whether the command may use column names. If not, a first row of only tabs is a header of unnamed columns
 * @param isLinked whether the parts are zipped, with shorter parts wrapping around ({@code --link})
 * @param blocks present if the input is split into blocks that jobs read from standard input; there is then only one part
 * @param gapScope the groups in which an empty line is an error
 */
public record Sources(
        List<Part> parts, LineFormat format, Header header, boolean needsNames, boolean isLinked, Optional<Blocks> blocks,
        Grouping grouping, GapCheck.Scope gapScope) {

    /** Standard input, a file, or arguments. */
    sealed interface Origin {

        /** Opens the origin and starts reading. */
        JobSource open(Console console, PipeGuard pipes, LineFormat format, Header header, Consumer<String> warn);

        record StandardInput() implements Origin {

            @Override
            public JobSource open(Console console, PipeGuard pipes, LineFormat format, Header header, Consumer<String> warn) {
                return format.read(pipes.guard(console.in()), header, warn);
            }
        }

        record File(Bytes name) implements Origin {

            /** @throws InputException if the file cannot be read */
            @Override
            public JobSource open(Console console, PipeGuard pipes, LineFormat format, Header header, Consumer<String> warn) {
                return format.read(pipes.guard(read()), header, warn);
            }

            InputStream read() {
                try {
                    return FdInput.open(name);
                } catch (IOException e) {
                    throw new InputException((name.latin1().isEmpty() ? "''" : name) + ": cannot be read: " + e.getMessage());
                }
            }
        }

        record Arguments(List<Bytes> lines) implements Origin {

            @Override
            public JobSource open(Console console, PipeGuard pipes, LineFormat format, Header header, Consumer<String> warn) {
                int skipped = header.skipsFirstLine() && !lines.isEmpty() ? 1 : 0;
                return format.read(lines.subList(skipped, lines.size()), header, warn);
            }
        }
    }

    /**
     * One input source. If {@code isPaired} is true, its lines are paired by position with the lines of the preceding part. Otherwise, the
     * parts form a cross product.
     */
    record Part(Origin origin, boolean isPaired) {}

    /** Returns the maximum number of columns that an input can have. */
    int maxColumns() {
        return format instanceof LineFormat.Whole && blocks.isEmpty() ? parts.size() : Integer.MAX_VALUE;
    }

    /** Returns whether lines are split into columns or, with {@code -L}, into words. */
    public boolean hasColumns() {
        return blocks.isEmpty() && (!(format instanceof LineFormat.Whole) || grouping.splitting() == Grouping.Splitting.LINES_OF_WORDS);
    }

    /** Returns whether the input is a table as spreadsheets export it. Other columns may hold any bytes, such as file names from find. */
    public boolean isTextTable() {
        boolean hasFile = parts.stream().anyMatch(part -> !(part.origin() instanceof Origin.Arguments));
        return format instanceof LineFormat.Table
                || (format instanceof LineFormat.Columns columns && columns.separator().isText() && header.isPresent() && hasFile);
    }

    /** Returns the names of the files that lines are read from. */
    List<Bytes> files() {
        return parts.stream()
                .map(Part::origin)
                .filter(Origin.File.class::isInstance)
                .map(origin -> ((Origin.File) origin).name())
                .toList();
    }

    /** Returns what the input consists of, as far as the end of a pipe is concerned. */
    public PipeGuard.Records records() {
        Separator separator = format.separator();
        boolean hasLines = blocks.isEmpty() && (separator.character() == '\n' || separator.character() == '\0');
        return hasLines ? PipeGuard.Records.LINES : PipeGuard.Records.OTHER;
    }

    public boolean hasStandardInput() {
        return parts.stream().anyMatch(part -> part.origin() instanceof Origin.StandardInput);
    }

    /**
     * Opens all parts as one source and starts reading.
     *
     * @param leadingRows creates a check for the rows of each part that is followed by another
     * @throws InputException if a file cannot be read
     */
    public JobSource open(Console console, PipeGuard pipes, Supplier<Function<Job, @Nullable Job>> leadingRows, Consumer<String> warn) {
        if (hasStandardInput() && console.terminals().in()) {
            console.printError("braid run: reading input from the terminal; press Ctrl-D to finish (see braid run --help for -a and :::)");
        }
        if (blocks.isPresent()) {
            return blocks.get().open(parts.getFirst().origin(), console, pipes);
        }
        new PairCheck(this, console, pipes).run();
        List<JobSource> groups = new ArrayList<>();
        boolean keepsFirstRow = header.isPresent() && !needsNames;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            JobSource lines = part.origin().open(console, pipes, format, groups.isEmpty() ? header : header.withoutSkipping(), warn);
            boolean hasPartner = (isLinked && parts.size() > 1) || parts.stream().skip(i).limit(2).anyMatch(Part::isPaired);
            if (format instanceof LineFormat.Columns columns && !hasPartner && !(part.origin() instanceof Origin.Arguments)) {
                lines = new MappedSource(lines, row -> row.number() == 1 && keepsFirstRow ? row : columns.markIfEmpty(row));
            }
            JobSource source = header.isPresent() ? new HeaderSource(lines) : lines;
            if (hasColumns() && i < parts.size() - 1) {
                source = new MappedSource(source, leadingRows.get());
            }
            groups.add(part.isPaired() ? new PairedSource(groups.removeLast(), source) : source);
        }
        return isLinked && groups.size() > 1
                ? new LinkedSource(groups, new SpillStore(console.machine().memoryLimits(), console.temporaryFolder()))
                : groups.stream().reduce(CrossProductSource::new).orElseThrow();
    }
}
