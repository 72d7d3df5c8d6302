package dev.braid.cli.plan;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.FilePartSource;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.RecordBoundary;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options that decide where blocks begin and end, in the canonical form that the job log stores. */
public final class BlockLayout {

    private static final Pattern PART_SIZE = Pattern.compile("--pipepart --block ([1-9]\\d{0,17})\\b");

    private final Blocks blocks;
    private final CommandArguments args;

    private BlockLayout(Blocks blocks, CommandArguments args) {
        this.blocks = blocks;
        this.args = args;
    }

    /** Returns the layout, or empty if the input is not split into blocks. */
    public static Optional<BlockLayout> of(Sources sources, List<Bytes> arguments) throws UsageException {
        if (sources.blocks().isEmpty()) {
            return Optional.empty();
        }
        var args = new CommandArguments(arguments.subList(0, SourceParser.firstListMarker(arguments)));
        return Optional.of(new BlockLayout(sources.blocks().get(), args));
    }

    /** Extracts the block size from text that {@link #describe} produced. Returns empty unless the text describes {@code --pipepart}. */
    public static OptionalLong partSizeIn(String description) {
        Matcher size = PART_SIZE.matcher(description);
        return size.lookingAt() ? OptionalLong.of(Long.parseLong(size.group(1))) : OptionalLong.empty();
    }

    /** Returns whether the block size depends on {@code -j}. */
    public boolean isRelative() {
        return blocks.size() < 0;
    }

    /** Returns whether {@code -L} affects the block boundaries. Older versions, which did not log block sizes, ignored that option. */
    public boolean hasMultilineRecords() {
        return args.last(RunOption.MAX_LINES).filter(given -> Integer.parseInt(given.value()) > 1).isPresent();
    }

    /** Returns options that produce the blocks of {@code source} on any machine. Stored logs depend on the exact text. */
    public String describe(JobSource source) {
        var text = new StringBuilder();
        if (source instanceof FilePartSource parts) {
            text.append("--pipepart --block ").append(parts.partSize());
        } else {
            text.append(blocks.records() > 0 ? "--pipe -N " + blocks.records() : "--pipe --block " + blocks.size());
        }
        RecordBoundary boundary = blocks.boundary();
        if (boundary.lines() > 1) {
            text.append(" -L ").append(boundary.lines());
        } else if (!boundary.equals(RecordBoundary.NEWLINE)) {
            text.append(" --recend ").append(quote(boundary.end())).append(" --recstart ").append(quote(boundary.start()));
        }
        text.append(args.has(RunOption.HEADER) ? " --header :" : "");
        return text.append(args.has(RunOption.SKIP_FIRST_LINE) ? " --skip-first-line" : "").toString();
    }

    private static String quote(String latin1) {
        return ShellQuoter.quote(new Bytes(latin1));
    }
}
