package dev.braid.cli.run;

import dev.braid.cli.input.Batch;
import dev.braid.cli.input.DerivedSource;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.report.LoggedBatches;
import dev.braid.cli.template.JobCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Combines inputs into jobs. A job is ready as soon as it is full, so a slow producer delays it no more than with {@code xargs}. With
 * {@code -X}, once the number of inputs is known, the remaining ones are divided so that all slots get the same share.
 */
final class BatchSource extends DerivedSource {

    /** In a group up to this size, the inputs probably belong together (such as a source and a target), so they are never separated. */
    private static final int MAX_TUPLE_SIZE = 16;

    /** Bounds the memory for the inputs of all running jobs. */
    private static final long TOTAL_TEXT_BYTES = 8L << 20;

    private static final long MIN_TEXT_BYTES = 4L << 10;

    private static final int SAMPLE_SIZE = 128;

    /** Size estimates aim slightly below the limit, so that a batch rarely has to be shrunk twice. */
    private static final double TARGET_USAGE = 0.98;

    /** The numbers of jobs and inputs returned so far. */
    private record Progress(long jobs, long inputs) {}

    private final Grouping grouping;
    private final JobCommand command;
    private final ArgumentLimit limit;
    private final IntSupplier slots;
    private final LoggedBatches logged;

    /** Written by the consumer thread. Other threads use it to estimate the total number of jobs. */
    private volatile Progress progress = new Progress(0, 0);

    /** Set by the thread that closes the input; the last job may then lack inputs that were never read. */
    private volatile boolean isClosed;

    // Accessed only by the consumer thread.
    private final List<Job> pending = new ArrayList<>();
    private int share;
    private int jobsLeftInRound;

    BatchSource(JobSource source, Grouping grouping, JobCommand command, ArgumentLimit limit, IntSupplier slots, LoggedBatches logged) {
        super(source);
        this.grouping = grouping;
        this.command = command;
        this.limit = limit;
        this.slots = slots;
        this.logged = logged;
    }

    @Override
    public @Nullable Job next() {
        if (!hasInput(0)) {
            return null;
        }
        Job job = logged.spanAt(progress.jobs() + 1, progress.inputs() + 1).map(this::restore).orElseGet(this::create);
        if (!isClosed) {
            logged.verify(job);
        }
        int count = job.batch().orElseThrow().inputs().size();
        pending.subList(0, count).clear();
        progress = new Progress(job.number(), progress.inputs() + count);
        return job;
    }

    /**
     * Rebuilds a job of the earlier run. Jobs that are missing from the log have unknown sizes, but any sizes work as long as they fill the
     * gap between the logged jobs.
     */
    private Job restore(LoggedBatches.Span span) {
        int count = read(Math.ceilDiv(span.inputs(), span.jobs()));
        keepPositions(pending.subList(0, count));
        return span.jobs() == 1 || grouping.size() <= MAX_TUPLE_SIZE ? job(count) : shrinkToFit(count, limit.relaxed());
    }

    /**
     * Keeps the columns of empty rows if skipping them would shift an input to another placeholder. A new run rejects such a group, but
     * stored job logs may contain one.
     */
    private void keepPositions(List<Job> group) {
        if (grouping.size() == Grouping.AS_MANY_AS_FIT) {
            return;
        }
        for (int i = group.size() - 1; i > 0; i--) {
            if (group.get(i - 1).isEmptyRow() && !group.get(i).isEmptyRow() && command.usesPositions(group.get(i))) {
                group.subList(0, i).replaceAll(Job::asRegularRow);
            }
        }
    }

    private Job create() {
        if (grouping.size() <= MAX_TUPLE_SIZE) {
            return job(read(grouping.size()));
        }
        ArgumentLimit perJob = limit.atMost(Math.max(MIN_TEXT_BYTES, TOTAL_TEXT_BYTES / slots.getAsInt()));
        int count = readWithin((long) (TARGET_USAGE * perJob.textBytes()));
        if (grouping.size() == Grouping.AS_MANY_AS_FIT && source.isCountFinal()) {
            count = Math.min(count, evenShare(count));
        }
        return shrinkToFit(count, perJob);
    }

    /**
     * Returns a job size that spreads the remaining inputs evenly over all slots. The size is recomputed once per round, where a round is
     * one job for each slot.
     */
    private int evenShare(int capacity) {
        if (jobsLeftInRound == 0) {
            int width = slots.getAsInt();
            long remaining = source.jobCount() - progress.inputs();
            long minJobs = Math.ceilDiv(remaining, capacity);
            // Some jobs of this round may have started before the number of inputs was known.
            int started = minJobs > width ? (int) (progress.jobs() % width) : 0;
            long jobs = Math.max(1, Math.ceilDiv(minJobs + started, width)) * width - started;
            share = Math.clamp(Math.ceilDiv(remaining, jobs), 1, capacity);
            jobsLeftInRound = width - started;
        }
        jobsLeftInRound--;
        return share;
    }

    /** Reads up to {@code wanted} inputs, and returns the number available. */
    private int read(long wanted) {
        int count = 0;
        while (count < wanted && hasInput(count)) {
            count++;
        }
        return count;
    }

    /** Returns how many inputs fit, but at least one. An invalid input gets its own job, so that valid inputs do not fail with it. */
    private int readWithin(long maxBytes) {
        int count = 0;
        for (long bytes = 0; count < grouping.size() && hasInput(count); count++) {
            Job input = pending.get(count);
            bytes += input.content().latin1().length() + 1;
            if (bytes > maxBytes || !input.problem().isEmpty()) {
                break;
            }
        }
        return Math.max(1, count);
    }

    private boolean hasInput(int index) {
        if (index < pending.size()) {
            return true;
        }
        Job input = source.next();
        return input != null && pending.add(input);
    }

    /**
     * Returns a job of at most {@code wanted} inputs that fits the limit, or a job of one input if even that is too large. Measures the
     * expanded command, because placeholders can repeat an input and add any amount of text to it. Starts with a small sample to avoid
     * building a command that is far too large.
     */
    private Job shrinkToFit(int wanted, ArgumentLimit perJob) {
        int count = wanted;
        if (wanted > SAMPLE_SIZE) {
            double usagePerInput = (usage(job(SAMPLE_SIZE), perJob) - usage(job(1), perJob)) / (SAMPLE_SIZE - 1);
            count = (int) Math.clamp(2 / usagePerInput, SAMPLE_SIZE, wanted);
        }
        while (true) {
            Job job = job(count);
            double usage = usage(job, perJob);
            if (usage <= 1 || count == 1) {
                return job;
            }
            count = Math.max(1, (int) (TARGET_USAGE * count / usage));
        }
    }

    private double usage(Job job, ArgumentLimit perJob) {
        return perJob.usage(command.formFor(job, 1), job);
    }

    private Job job(int count) {
        return Batch.toJob(progress.jobs() + 1, pending.subList(0, count), progress.inputs() + 1, grouping);
    }

    /** Returns a lower bound unless all inputs have been taken, because the size limit may require more jobs. */
    @Override
    public long jobCount() {
        Progress seen = progress;
        return seen.jobs() + Math.ceilDiv(Math.max(0, source.jobCount() - seen.inputs()), grouping.size());
    }

    /**
     * If the job size is fixed, reports the count as final as soon as the input has been read, so that the progress display can show a
     * total. The size limit can still raise the count, but rarely does.
     */
    @Override
    public boolean isCountFinal() {
        return source.isCountFinal() && (grouping.size() != Grouping.AS_MANY_AS_FIT || progress.inputs() >= source.jobCount());
    }

    @Override
    public void close() {
        isClosed = true;
        source.close();
    }
}
