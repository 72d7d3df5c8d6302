package dev.braid.internal.fanin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.RandomAccess;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores results by index. Many threads write results, with one writer per index. Results are read after the join, which publishes them.
 *
 * <p>Results are stored in blocks, so they are never copied when the storage grows. Blocks also avoid an array so large that the garbage
 * collector treats each write to it as a write to the old generation. With G1, such writes double the cost of a trivial task.
 */
public final class ResultArray {

    /** The placeholder for a missing result. */
    static final Object ABSENT = new Object();

    private static final @Nullable Object[][] NONE = {};
    private static final int BLOCK_BITS = 10;
    private static final int BLOCK = 1 << BLOCK_BITS;

    /** Replaced by a longer array under the lock. Reads do not take the lock. */
    private volatile @Nullable Object[][] blocks;

    /** Whether the results were discarded. */
    @GuardedBy("this")
    private boolean discarded;

    ResultArray(OptionalLong size) {
        this.blocks = size.isPresent() ? blocksOf(size.getAsLong()) : NONE;
    }

    /** Creates blocks for exactly {@code size} results, so that a small run does not allocate a full block. */
    private static @Nullable Object[][] blocksOf(long size) {
        @Nullable Object[][] exact = new Object[blocksFor(size)][];
        for (int i = 0; i < exact.length; i++) {
            exact[i] = new Object[(int) Math.min(BLOCK, size - ((long) i << BLOCK_BITS))];
        }
        return exact;
    }

    void set(long index, @Nullable Object result) {
        int number = (int) (index >> BLOCK_BITS);
        @Nullable Object[][] known = blocks;
        @Nullable Object[] block = number < known.length ? known[number] : grow(number);
        if (block != null) {
            block[(int) index & (BLOCK - 1)] = result;
        }
    }

    /** Discards all results, and ignores any that are set later. */
    synchronized void discard() {
        discarded = true;
        blocks = NONE;
    }

    /**
     * Returns the first {@code size} results, wrapped in the JDK's unmodifiable list because serialization libraries support that class.
     */
    <R extends @Nullable Object> List<R> toList(long size) {
        return Collections.unmodifiableList(new Results<R>(blocksWith(size), Math.toIntExact(size)));
    }

    /** Compacts the first {@code size} results by removing {@link #ABSENT} entries, preserving order; returns how many remain. */
    long closeGaps(long size) {
        @Nullable Object[][] all = blocksWith(size);
        long count = 0;
        for (int from = 0; from < size; from++) {
            Object result = all[from >> BLOCK_BITS][from & (BLOCK - 1)];
            if (result != ABSENT) {
                set(count++, result);
            }
        }
        return count;
    }

    /** Replaces each of the first {@code size} results by applying {@code change} to it. A missing result is passed as null. */
    void replaceAll(long size, UnaryOperator<@Nullable Object> change) {
        for (@Nullable Object[] block : blocksWith(size)) {
            Arrays.setAll(block, at -> change.apply(block[at]));
        }
    }

    private @Nullable Object[][] blocksWith(long size) {
        if (size > 0) {
            grow(blocksFor(size) - 1);
        }
        return blocks;
    }

    /** Returns the block with this number; null if the results were discarded. */
    private synchronized @Nullable Object @Nullable [] grow(int number) {
        if (discarded) {
            return null;
        }
        int before = blocks.length;
        if (number >= before) {
            blocks = newBlocks(blocks, Math.max(number + 1, before + (before >> 1)));
        }
        return blocks[number];
    }

    private static @Nullable Object[][] newBlocks(@Nullable Object[][] before, int count) {
        @Nullable Object[][] more = Arrays.copyOf(before, count);
        for (int i = before.length; i < count; i++) {
            more[i] = new Object[BLOCK];
        }
        return more;
    }

    private static int blocksFor(long size) {
        return Math.toIntExact((size + BLOCK - 1) >> BLOCK_BITS);
    }

    /** A list view of the results. */
    private static final class Results<R extends @Nullable Object> extends AbstractList<R> implements RandomAccess, Serializable {

        private static final long serialVersionUID = 1;

        private final transient @Nullable Object[][] blocks;
        private final transient int size;

        Results(@Nullable Object[][] blocks, int size) {
            this.blocks = blocks;
            this.size = size;
        }

        @Override
        @SuppressWarnings("unchecked")
        public R get(int index) {
            Objects.checkIndex(index, size);
            return (R) blocks[index >> BLOCK_BITS][index & (BLOCK - 1)];
        }

        @Override
        public int size() {
            return size;
        }

        /** Serializes as an ordinary list. */
        private Object writeReplace() {
            return new ArrayList<>(this);
        }
    }
}
