package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/**
 * A source of {@linkplain Job jobs}.
 *
 * <p>Sources form a chain. Each input line starts as a job of its own, in a {@link StreamSource} or a {@link ListSource}. Later sources may
 * combine jobs from several inputs ({@link CrossProductSource}), split a job into words ({@link WordSource}), or group consecutive jobs
 * into a {@link Batch}. Only the jobs from the last source in the chain are run.
 *
 * <p>Only one thread at a time, the <i>consumer thread</i>, may call {@link #next}, {@link #isReady}, {@link #lastGap} and
 * {@link #isBeforeGap}. The other methods are thread-safe.
 */
public interface JobSource {

    /**
     * Blocks until the next job is available and returns it, or returns null at the end of the input. After {@link #close}, this method no
     * longer blocks, and returns only jobs that have already been read.
     *
     * @throws InputException if the input could not be read completely
     */
    @Nullable Job next();

    /** Returns true only if another complete input line has already been read. Must be called by the consumer thread. */
    default boolean isReady() {
        return false;
    }

    /** Returns how many empty lines the last call of {@link #next} skipped. Must be called by the consumer thread. */
    default long lastGap() {
        return 0;
    }

    /**
     * Returns true only if the next line is empty. May block until that line starts, whereas {@link #next} would wait for the line after
     * it. Must be called by the consumer thread.
     */
    default boolean isBeforeGap() {
        return false;
    }

    /** Returns the number of jobs known so far, excluding skipped lines. */
    long jobCount();

    /** Returns whether {@link #jobCount} covers the whole input. */
    boolean isCountFinal();

    /** Returns true only if {@link #next} will never wait for more input. */
    default boolean hasArrived() {
        return isCountFinal();
    }

    /** Returns how many empty lines were skipped so far. */
    default long emptyLineCount() {
        return 0;
    }

    /** Stops reading, and wakes any thread that is blocked in {@link #next}. */
    void close();
}
