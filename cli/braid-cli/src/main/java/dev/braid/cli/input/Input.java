package dev.braid.cli.input;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a run, excluding any that an earlier run completed. Only one thread at a time, the consumer, may take jobs. The other methods
 * are thread-safe.
 */
public final class Input implements Iterator<Job>, AutoCloseable {

    private final JobSource source;

    /** Tests whether an earlier run completed a job. */
    private final Predicate<Job> isDone;

    /** The number of jobs skipped because an earlier run completed them. Written by the consumer thread. */
    private volatile long doneJobCount;

    /** The number of jobs that the source has returned and {@link #isDone} has tested. Written by the consumer thread. */
    private volatile long testedJobCount;

    /** Set by the thread that closes the input; {@link #hasNext} is false after that. */
    private volatile boolean isClosed;

    /** The job that {@link #hasNext} has prefetched. Accessed only by the consumer thread. */
    private @Nullable Job next;

    /** The failure that {@link #prefetch} has met. Accessed only by the consumer thread. */
    private @Nullable InputException failure;

    public Input(JobSource source) {
        this(source, _ -> false);
    }

    /** @param isDone tests whether to skip a job because an earlier run completed it; called once per job */
    public Input(JobSource source, Predicate<Job> isDone) {
        this.source = source;
        this.isDone = isDone;
    }

    /** Returns the number of jobs known so far, excluding skipped jobs. */
    public long jobCount() {
        return source.jobCount() - doneJobCount;
    }

    /** Returns the number of jobs skipped so far because an earlier run completed them. */
    public long doneJobCount() {
        return doneJobCount;
    }

    /** Returns whether {@link #jobCount} covers the whole input. */
    public boolean isCountFinal() {
        return source.isCountFinal();
    }

    /** Returns the number of jobs, including skipped ones, once the last job has been fetched. Until then, any count is an estimate. */
    public OptionalLong exactCount() {
        long tested = testedJobCount;
        return source.isCountFinal() && source.jobCount() == tested ? OptionalLong.of(tested) : OptionalLong.empty();
    }

    /** Returns how many empty lines were skipped so far. */
    public long emptyLineCount() {
        return source.emptyLineCount();
    }

    /** @throws InputException if the input could not be read completely */
    @Override
    public boolean hasNext() {
        if (next == null && !isClosed) {
            next = nextFromSource();
        }
        return next != null && !isClosed;
    }

    @Override
    public Job next() {
        // Once hasNext has returned true, return its job even if the input has since been closed.
        Job job = next != null || hasNext() ? next : null;
        if (job == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return job;
    }

    /**
     * Fetches the next job, unless that could mean waiting for input. If the job that was just taken is the last one to run, the
     * {@link #exactCount} is then known before it finishes. A failure is left for {@link #hasNext} to throw.
     */
    public void prefetch() {
        try {
            if (source.hasArrived()) {
                var _ = hasNext();
            }
        } catch (InputException e) {
            failure = e;
        }
    }

    /** Closes the input, and wakes any thread that is waiting for a job. Does not wait for a read in progress. */
    @Override
    public void close() {
        isClosed = true;
        source.close();
    }

    /** Passes each job that has been read but not taken to {@code action}. Must be called after {@link #close}. */
    public void drain(Consumer<? super Job> action) {
        for (Job job = next == null ? nextFromSource() : next; job != null; job = nextFromSource()) {
            action.accept(job);
        }
        next = null;
    }

    private @Nullable Job nextFromSource() {
        InputException met = failure;
        if (met != null) {
            failure = null;
            throw met;
        }
        for (Job job; (job = source.next()) != null; ) {
            boolean isSkipped = isDone.test(job);
            long tested = testedJobCount;
            testedJobCount = tested + 1;
            if (!isSkipped) {
                return job;
            }
            job.standardInput().release();
            long count = doneJobCount;
            doneJobCount = count + 1;
        }
        return null;
    }
}
