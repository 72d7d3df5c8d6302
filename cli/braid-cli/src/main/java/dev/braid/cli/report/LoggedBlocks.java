package dev.braid.cli.report;

import dev.braid.cli.text.Bytes;
import java.util.Optional;

/**
 * What a job log says about the blocks of an earlier run. An entry has a {@link BlockNote}, only a size (GNU parallel's {@code --pipe}), or
 * neither (its {@code --pipepart}, and earlier versions of Braid).
 */
public final class LoggedBlocks {

    /** By block number: a fingerprint, which is negative, or a size, or 0 if the block cannot or need not be verified. */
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

    /** Adds a block that runs again. It may change, unless it is needed to locate other blocks because the log has no notes. */
    void addRepeated(int number, long size, Bytes command) {
        if (BlockNote.parse(size, command).isPresent()) {
            expected.set(number, 0);
        } else {
            expected.set(number, size);
            lastNumber = Math.max(lastNumber, number);
        }
    }

    /** Returns how the finished blocks were split; empty if the log does not say. */
    public Optional<String> options() {
        return options;
    }

    /** Returns the number of the last block that the input must have; 0 if no block is skipped. */
    public long lastNumber() {
        return hasDone ? lastNumber : 0;
    }

    /** Returns whether blocks are skipped although no entry has a size. */
    public boolean lacksSizes() {
        return hasDone && expected.isEmpty();
    }

    /** Returns whether a block was logged with at least its size. */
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
