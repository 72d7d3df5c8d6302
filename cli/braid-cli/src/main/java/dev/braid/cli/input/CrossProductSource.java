package dev.braid.cli.input;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Combines each job of one source with each job of another, like two nested loops. The inner source is kept in memory, whereas the outer
 * source is streamed and can be of any length.
 */
public final class CrossProductSource extends DerivedSource {

    /** The number of combinations that a stopped run reports as skipped. Generating all of them could take hours. */
    private static final int MAX_JOBS_AFTER_CLOSE = 10_000;

    private final JobSource inner;

    /** Set by the thread that closes the input. The combinations are then only reported as skipped, and there may be billions. */
    private volatile boolean isClosed;

    // Accessed only by the consumer thread.
    private @Nullable List<Job> innerJobs;
    private @Nullable Job outerJob;
    private int innerIndex;
    private int countAfterClose;

    public CrossProductSource(JobSource outer, JobSource inner) {
        super(outer, inner);
        this.inner = inner;
    }

    @Override
    public @Nullable Job next() {
        if (innerJobs == null) {
            innerJobs = List.of(); // stays empty if reading fails, because the rest of the list would get the wrong numbers
            innerJobs = readInner();
        }
        List<Job> jobs = innerJobs;
        if (jobs.isEmpty() || (isClosed && ++countAfterClose > MAX_JOBS_AFTER_CLOSE)) {
            return null;
        }
        if (outerJob == null || innerIndex == jobs.size()) {
            outerJob = source.next();
            innerIndex = 0;
        }
        return outerJob == null ? null : outerJob.with(jobs.get(innerIndex++), (outerJob.number() - 1) * jobs.size() + innerIndex);
    }

    @Override
    public long lastGap() {
        return innerJobs == null || innerIndex < 2
                ? source.lastGap()
                : innerJobs.get(innerIndex - 1).number() - innerJobs.get(innerIndex - 2).number() - 1;
    }

    private List<Job> readInner() {
        List<Job> jobs = new ArrayList<>();
        try {
            for (Job job = inner.next(); job != null; job = inner.next()) {
                jobs.add(job);
            }
            return isClosed && !inner.isCountFinal() ? List.of() : jobs;
        } catch (OutOfMemoryError e) {
            jobs.clear();
            throw new InputException(
                    "out of memory: when inputs are combined, all but the first must fit in memory; put the longest input first");
        }
    }

    @Override
    public long jobCount() {
        return source.jobCount() * inner.jobCount();
    }

    @Override
    public void close() {
        isClosed = true;
        super.close();
    }
}
