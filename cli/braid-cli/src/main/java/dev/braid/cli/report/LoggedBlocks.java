package dev.braid.cli.report;

import dev.braid.cli.text.Bytes;
import java.util.Optional;

/**
 * The blocks that an earlier run recorded in its job log. Braid logs a {@link BlockNote} for each block. GNU parallel logs only the size
 * with {@code --pipe}, and no block information with {@code --pipepart}. Earlier versions of Braid logged no block information either.
 */
public final class LoggedBlocks {

    /**
     * The expected value for each block number. A negative value is a fingerprint, a positive value is a size, and 0 means that the block
     * cannot or need not be verified.
     */
    private final SparseArray expected = new SparseArray();

    private Optional<String> options = Optional.empty();
    private long lastNumber;
    private boolean hasDone;

    void addDone(int number, long size, Bytes command) {
        Optional<BlockNote> note = BlockNote.parse(size, command);
        expected.set(number, note.map(BlockNote::fingerprint).orElse(size));
        options = note.map(BlockNote::options).or(() -> options);
        lastNumber = Math.max(lastNumber, number);
        hasDone = true;
    }

    /**
     * Adds a block that will be rerun. If its entry has a note, the block is allowed to change. Otherwise, its size must stay the same,
     * because the sizes are then the only way to locate later blocks.
     */
    void addRepeated(int number, long size, Bytes command) {
        if (BlockNote.parse(size, command).isPresent()) {
            expected.set(number, 0);
        } else {
            expected.set(number, size);
            lastNumber = Math.max(lastNumber, number);
        }
    }

    /** Returns the options that were used to split the completed blocks, or empty if the log does not record them. */
    public Optional<String> options() {
        return options;
    }

    /** Returns the minimum number of blocks that the input must contain, or 0 if no block will be skipped. */
    public long lastNumber() {
        return hasDone ? lastNumber : 0;
    }

    /** Returns whether there are blocks to skip, but the log records no sizes with which to verify them. */
    public boolean lacksSizes() {
        return hasDone && expected.isEmpty();
    }

    /** Returns whether the log records the block's size, with or without a note. */
    public boolean hasSize(long number) {
        return expected.get(number) != 0;
    }

    /** Returns whether a block was logged with a note. */
    public boolean hasNote(long number) {
        return expected.get(number) < 0;
    }

    /** Returns whether the log has a different block with this number. */
    public boolean contradicts(long number, BlockNote block) {
        return hasDone && hasSize(number) && expected.get(number) != (hasNote(number) ? block.fingerprint() : block.size());
    }
}
