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

    /** Up to this many inputs per job probably belong together, as a source and its target do, so they are never separated. */
    private static final int MAX_TUPLE_SIZE = 16;

    /** Bounds the memory for the inputs of all running jobs. */
    private static final long TOTAL_TEXT_BYTES = 8L << 20;

    private static final long MIN_TEXT_BYTES = 4L << 10;

    private static final int SAMPLE_SIZE = 128;

    /** An estimate aims a little below the limit, so that it rarely has to be repeated. */
    private static final double TARGET_USAGE = 0.98;

    /** The jobs and inputs returned so far. */
    private record Progress(long jobs, long inputs) {}

    private final Grouping grouping;
    private final JobCommand command;
    private final ArgumentLimit limit;
    private final IntSupplier slots;
    private final LoggedBatches logged;

    /** Written by the thread that takes lines; the others estimate the total from it. */
    private volatile Progress progress = new Progress(0, 0);

    /** Set by the thread that closes the input; the last job may then lack inputs that were never read. */
    private volatile boolean isClosed;

    // Used by the thread that takes lines.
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

    /** The sizes of the jobs in a gap of the log are unknown, but any sizes will do as long as they fill it. */
    private Job restore(LoggedBatches.Span span) {
        int count = read(Math.ceilDiv(span.inputs(), span.jobs()));
        return span.jobs() == 1 || grouping.size() <= MAX_TUPLE_SIZE ? job(count) : shrinkToFit(count, limit.relaxed());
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

    /** Returns the job size with which the remaining inputs fill all slots in each round of jobs. It is recomputed once per round. */
    private int evenShare(int capacity) {
        if (jobsLeftInRound == 0) {
            int width = slots.getAsInt();
            long remaining = source.jobCount() - progress.inputs();
            long minJobs = Math.ceilDiv(remaining, capacity);
            int started = minJobs > width ? (int) (progress.jobs() % width) : 0; // before the number of inputs was known
            long jobs = Math.max(1, Math.ceilDiv(minJobs + started, width)) * width - started;
            share = Math.clamp(Math.ceilDiv(remaining, jobs), 1, capacity);
            jobsLeftInRound = width - started;
        }
        jobsLeftInRound--;
        return share;
    }

    /** Returns how many of the wanted inputs exist. */
    private int read(long wanted) {
        int count = 0;
        while (count < wanted && hasInput(count)) {
            count++;
        }
        return count;
    }

    /** Returns how many inputs fit, but at least one. An unusable input gets a job of its own, so that no others fail with it. */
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
     * Measures the real command, because placeholders can repeat an input and add any amount of text to it. A small sample comes first, so
     * that no command is built that is many times too large.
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

    /** With a fixed job size, the count is reported as final early, for the progress display; the size limit rarely changes it. */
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
