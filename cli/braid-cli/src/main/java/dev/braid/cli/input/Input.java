package dev.braid.cli.input;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a run, without those that an earlier run has done. One thread at a time may take lines; the other methods may be called by
 * any thread.
 */
public final class Input implements Iterator<Line>, AutoCloseable {

    private final LineSource source;

    /** Tells the lines that an earlier run has done. */
    private final Predicate<Line> isDone;

    /** How many of these lines were skipped; written by the thread that takes lines. */
    private volatile long doneLineCount;

    /** Set by the thread that closes the input; {@link #hasNext} is false after that. */
    private volatile boolean isClosed;

    /** The line announced by {@link #hasNext}. Used by the thread that takes lines. */
    private @Nullable Line next;

    public Input(LineSource source) {
        this(source, _ -> false);
    }

    /** @param isDone tells the lines to skip, because an earlier run has done them; called once for each line */
    public Input(LineSource source, Predicate<Line> isDone) {
        this.source = source;
        this.isDone = isDone;
    }

    /** Returns the number of lines known so far, without skipped ones. */
    public long lineCount() {
        return source.lineCount() - doneLineCount;
    }

    /** Returns how many lines were skipped so far because an earlier run has done them. */
    public long doneLineCount() {
        return doneLineCount;
    }

    /** Returns whether {@link #lineCount} covers the whole input. */
    public boolean isCountFinal() {
        return source.isCountFinal();
    }

    /** Returns how many empty lines were skipped so far. */
    public long emptyLineCount() {
        return source.emptyLineCount();
    }

    /** @throws InputException if the input could not be read to its end */
    @Override
    public boolean hasNext() {
        if (next == null && !isClosed) {
            next = nextFromSource();
        }
        return next != null && !isClosed;
    }

    @Override
    public Line next() {
        Line line = next != null || hasNext() ? next : null; // the line that hasNext has announced, even if the input was closed since
        if (line == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return line;
    }

    /** Ends the input, also for a thread that waits for a line. Does not wait for a read in progress. */
    @Override
    public void close() {
        isClosed = true;
        source.close();
    }

    /** Takes the lines that were read and not run. Must be called after {@link #close}. */
    public void drain(Consumer<? super Line> action) {
        for (Line line = next == null ? nextFromSource() : next; line != null; line = nextFromSource()) {
            action.accept(line);
        }
        next = null;
    }

    private @Nullable Line nextFromSource() {
        Line line = source.next();
        while (line != null && isDone.test(line)) {
            line.standardInput().release();
            long count = doneLineCount;
            doneLineCount = count + 1;
            line = source.next();
        }
        return line;
    }
}
