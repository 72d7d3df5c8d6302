package dev.braid.cli.run;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.DerivedSource;
import dev.braid.cli.input.FilePartSource;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.StandardInput;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.BlockLayout;
import dev.braid.cli.report.BlockNote;
import dev.braid.cli.report.EarlierRun;
import dev.braid.cli.report.LoggedBlocks;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A source that verifies blocks against the job log. A resumed run skips blocks by number, so it would lose input if a number now referred
 * to different bytes. The block options and the parts of a file are verified before any job starts. The blocks of a stream are verified as
 * they arrive.
 */
final class VerifiedBlocks extends DerivedSource {

    private static final String REMEDY = "; use the input and block options of the earlier run, or start a new job log";

    /** @param part the block if it is part of a file, whose note has no checksum */
    record TakenBlock(BlockNote note, Optional<StandardInput> part) {

        boolean isPart() {
            return part.isPresent();
        }

        /** Returns the block's checksum, or none if the file can no longer be read. */
        long[] checksums() {
            try {
                return new long[] {part.isPresent() ? part.get().checksum() : note.fingerprint()};
            } catch (IOException e) {
                return new long[0];
            }
        }
    }

    private final String options;
    private final EarlierRun earlier;
    private final LoggedBlocks logged;
    private final Screen screen;

    /** The blocks that have been taken but not yet logged, keyed by block number. */
    private final Map<Long, TakenBlock> taken = new ConcurrentHashMap<>();

    // Accessed only by the consumer thread.
    private boolean hasAllSizes = true;
    private boolean hasWarned;

    private VerifiedBlocks(JobSource source, BlockLayout layout, EarlierRun earlier, Screen screen) {
        super(source);
        this.options = layout.describe(source);
        this.earlier = earlier;
        this.logged = earlier.blocks();
        this.screen = screen;
    }

    /**
     * Wraps a source. A block size that depends on {@code -j} is replaced by the one in the log.
     *
     * @throws UsageException if the blocks do not match the earlier run
     */
    static VerifiedBlocks of(JobSource source, BlockLayout layout, EarlierRun earlier, Screen screen) throws UsageException {
        OptionalLong loggedSize = BlockLayout.partSizeIn(earlier.blocks().options().orElse(""));
        JobSource resized = layout.isRelative() && loggedSize.isPresent() && source instanceof FilePartSource parts
                ? parts.withPartSize(loggedSize.getAsLong())
                : source;
        var blocks = new VerifiedBlocks(resized, layout, earlier, screen);
        blocks.verify(layout);
        return blocks;
    }

    /** @throws UsageException if the logged blocks were split with different options */
    static void requireOptions(LoggedBlocks logged, String options) throws UsageException {
        String before = logged.options().orElse(options);
        if (!before.equals(options)) {
            throw new UsageException(
                    "cannot resume: the job log was written with " + Bytes.of(before) + ", but this run uses " + options + REMEDY);
        }
    }

    private void verify(BlockLayout layout) throws UsageException {
        requireOptions(logged, options);
        if (logged.lacksSizes() && layout.hasMultilineRecords()) {
            throw new UsageException("cannot resume: the job log is from an earlier version, which ignored -L; "
                    + "start a new job log, or omit -L to continue with the same blocks");
        }
        if (source instanceof FilePartSource parts) {
            verifyParts(parts.withPartSize(parts.partSize()), layout);
        }
    }

    private void verifyParts(FilePartSource parts, BlockLayout layout) throws UsageException {
        for (long number = 1; number <= logged.lastNumber(); number++) {
            Job block = parts.next();
            if (block == null) {
                throw new UsageException(tooFew(number - 1));
            }
            if (logged.contradicts(number, note(block)) || hasOtherContents(block)) {
                throw new UsageException(differs(block));
            }
        }
        if (layout.isRelative() && logged.lacksSizes()) {
            throw new UsageException("cannot resume: the job log has no block sizes, and a negative --block depends on -j; if the earlier "
                    + "run had the same -j and file, use --block " + parts.partSize() + ", otherwise start a new job log");
        }
    }

    private boolean hasOtherContents(Job part) {
        long expected = earlier.isDone(part.number()) ? earlier.checksum(part.number()) : 0;
        try {
            return expected != 0 && expected != part.standardInput().checksum();
        } catch (IOException e) {
            throw unreadable(part, e);
        }
    }

    /** @throws InputException if the blocks do not match the earlier run */
    @Override
    public @Nullable Job next() {
        Job block = source.next();
        if (block == null) {
            if (source.isCountFinal() && source.jobCount() < logged.lastNumber()) {
                throw new InputException(tooFew(source.jobCount()));
            }
            return null;
        }
        BlockNote note = note(block);
        if (logged.contradicts(block.number(), note)) {
            block.standardInput().release();
            throw new InputException(differs(block));
        }
        hasAllSizes &= logged.hasSize(block.number());
        if (!earlier.isDone(block.number())) {
            Optional<StandardInput> part =
                    source instanceof FilePartSource ? Optional.of(block.standardInput().trackingChecksum()) : Optional.empty();
            taken.put(block.number(), new TakenBlock(note, part));
            return part.map(block::withInput).orElse(block);
        }
        if (!logged.hasNote(block.number()) && !hasAllSizes && !hasWarned) {
            hasWarned = true;
            screen.printError("braid run: the job log lacks block sizes, so the skipped blocks cannot be verified; start a new job log "
                    + "if the input or the options have changed, or if GNU parallel wrote it");
        }
        return block;
    }

    private BlockNote note(Job block) {
        try {
            return source instanceof FilePartSource parts
                    ? BlockNote.ofPart(block, parts.fileSize(), options)
                    : BlockNote.ofStream(block, options);
        } catch (IOException e) {
            throw unreadable(block, e);
        }
    }

    private static InputException unreadable(Job block, IOException cause) {
        return new InputException("block " + block.number() + " cannot be read: " + cause.getMessage());
    }

    private String tooFew(long count) {
        return "cannot resume: the job log has block " + logged.lastNumber() + ", but this run has only " + count + REMEDY;
    }

    private static String differs(Job block) {
        return "cannot resume: block " + block.number() + " (" + block.content() + ") or its input does not match the job log" + REMEDY;
    }

    /** Removes and returns what is needed for a block's log entry. May be called by any thread. */
    Optional<TakenBlock> remove(Job block) {
        return Optional.ofNullable(taken.remove(block.number()));
    }
}
