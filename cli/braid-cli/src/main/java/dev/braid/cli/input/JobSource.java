package dev.braid.cli.input;

import org.jspecify.annotations.Nullable;

/** A source of lines. One thread at a time may take lines; the other methods may be called by any thread. */
public interface JobSource {

    /**
     * Returns the next line, null at the end. Blocking; after {@link #close} it returns only lines that were already read and does not
     * wait.
     *
     * @throws InputException if the input could not be read to its end
     */
    @Nullable Job next();

    /** Returns true only if a further line of the input has been read completely. Must be called by the thread that takes lines. */
    default boolean isReady() {
        return false;
    }

    /** Returns how many empty lines the last call of {@link #next} skipped. Must be called by the thread that takes lines. */
    default long lastGap() {
        return 0;
    }

    /** Returns the number of lines known so far, without skipped ones. */
    long jobCount();

    /** Returns whether {@link #jobCount} covers the whole input. */
    boolean isCountFinal();

    /** Returns how many empty lines were skipped so far. */
    default long emptyLineCount() {
        return 0;
    }

    /** Ends a wait for the next line and stops reading. */
    void close();
}
