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
public final class Input implements Iterator<Job>, AutoCloseable {

    private final JobSource source;

    /** Tells the lines that an earlier run has done. */
    private final Predicate<Job> isDone;

    /** How many of these lines were skipped; written by the thread that takes lines. */
    private volatile long doneJobCount;

    /** Set by the thread that closes the input; {@link #hasNext} is false after that. */
    private volatile boolean isClosed;

    /** The line announced by {@link #hasNext}. Used by the thread that takes lines. */
    private @Nullable Job next;

    public Input(JobSource source) {
        this(source, _ -> false);
    }

    /** @param isDone tells the lines to skip, because an earlier run has done them; called once for each line */
    public Input(JobSource source, Predicate<Job> isDone) {
        this.source = source;
        this.isDone = isDone;
    }

    /** Returns the number of lines known so far, without skipped ones. */
    public long jobCount() {
        return source.jobCount() - doneJobCount;
    }

    /** Returns how many lines were skipped so far because an earlier run has done them. */
    public long doneJobCount() {
        return doneJobCount;
    }

    /** Returns whether {@link #jobCount} covers the whole input. */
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
    public Job next() {
        Job job = next != null || hasNext() ? next : null; // the line that hasNext has announced, even if the input was closed since
        if (job == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return job;
    }

    /** Ends the input, also for a thread that waits for a line. Does not wait for a read in progress. */
    @Override
    public void close() {
        isClosed = true;
        source.close();
    }

    /** Takes the lines that were read and not run. Must be called after {@link #close}. */
    public void drain(Consumer<? super Job> action) {
        for (Job job = next == null ? nextFromSource() : next; job != null; job = nextFromSource()) {
            action.accept(job);
        }
        next = null;
    }

    private @Nullable Job nextFromSource() {
        Job job = source.next();
        while (job != null && isDone.test(job)) {
            job.standardInput().release();
            long count = doneJobCount;
            doneJobCount = count + 1;
            job = source.next();
        }
        return job;
    }
}
