package dev.braid.cli.run;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.InputChecksum;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.MappedSource;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.BlockLayout;
import dev.braid.cli.plan.LogTarget;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.report.ChecksumFile;
import dev.braid.cli.report.EarlierJobs;
import dev.braid.cli.report.EarlierJobs.Treatment;
import dev.braid.cli.report.EarlierRun;
import dev.braid.cli.report.JobLog;
import dev.braid.cli.report.JobNumbers;
import dev.braid.cli.report.LoggedBatches;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.ResultDirectory;
import dev.braid.cli.report.RunFields;
import dev.braid.cli.report.StoringReport;
import dev.braid.cli.report.WaitingOutputs;
import dev.braid.cli.run.VerifiedBlocks.TakenBlock;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decides which jobs an earlier run has completed, and records this run's jobs in the job log and in {@code --results}. Thread-safe. */
final class RecordFiles implements AutoCloseable {

    private final RunOptions options;
    private final JobCommand command;
    private final Screen screen;
    private final Optional<JobLogFiles> log;

    private final EarlierJobs earlierJobs = new EarlierJobs();

    /** The number of jobs that have been taken, but that a resumed run would repeat. Updated by any thread. */
    private final AtomicLong unlogged = new AtomicLong();

    // These fields are set before any job starts.
    private EarlierRun earlier = EarlierRun.none();
    private Optional<VerifiedBlocks> blocks = Optional.empty();
    private Optional<ResultDirectory> results = Optional.empty();
    private FailureListener onEarlierFailure = (_, _, _) -> {};

    /** Receives the jobs that do not run again, although they failed in an earlier run. */
    interface FailureListener {

        /** Receives a job and how it failed, such as {@code exit status 1}. */
        void failedEarlier(Job job, String ending, Supplier<String> commandLine);
    }

    private RecordFiles(RunOptions options, JobCommand command, Screen screen) throws UsageException {
        this.options = options;
        this.command = command;
        this.screen = screen;
        this.log = LogTarget.of(options.records()).map(target -> new JobLogFiles(target, options.records(), screen));
    }

    /**
     * Locks the job log unless this is a dry run, and then reads it if this run resumes an earlier one.
     *
     * @param command creates the commands of this run
     */
    static RecordFiles open(RunOptions options, JobCommand command, Screen screen) throws UsageException {
        var files = new RecordFiles(options, command, screen);
        try {
            if (files.log.isPresent()) {
                files.readLog(files.log.get());
            }
            return files;
        } catch (UsageException e) {
            files.close();
            throw e;
        }
    }

    private void readLog(JobLogFiles files) throws UsageException {
        if (!options.isDryRun()) {
            files.lock();
        }
        earlier = files.readEarlierRun();
        Optional<String> conflict = earlier.batches().conflict(options.sources().grouping());
        if (conflict.isPresent()) {
            throw new UsageException(conflict.get());
        }
    }

    LoggedBatches loggedBatches() {
        return earlier.batches();
    }

    /**
     * Returns the source to take jobs from. It gives each line its number from the job log, and verifies each block against the log.
     *
     * @param arguments the command line
     * @throws UsageException if the blocks do not match the earlier run, in which case {@code source} is closed
     */
    JobSource verified(JobSource source, List<Bytes> arguments) throws UsageException {
        if (log.isEmpty() && options.records().results().isEmpty()) {
            return source;
        }
        try {
            Optional<BlockLayout> layout = BlockLayout.of(options.sources(), arguments);
            if (layout.isPresent()) {
                blocks = Optional.of(VerifiedBlocks.of(source, layout.get(), earlier, screen));
                return blocks.get();
            }
            VerifiedBlocks.requireOptions(earlier.blocks(), "lines as arguments");
            boolean isRenumbered = earlier.hasEntries() && hasLinePerJob();
            return isRenumbered ? new MappedSource(source, new JobNumbers(earlier, command)::assign) : source;
        } catch (UsageException e) {
            source.close();
            throw e;
        }
    }

    private boolean hasLinePerJob() {
        return blocks.isEmpty() && !options.sources().grouping().formsBatches();
    }

    /** Returns whether to skip a job, because an earlier run completed it and printed its output. Must be called only once for each job. */
    boolean isDone(Job job) {
        if (!earlier.isDone(job.number())) {
            return false;
        }
        Treatment treatment = unprintedResult(job).isEmpty() ? Treatment.SKIPPED : Treatment.REPLAYED;
        if (earlier.hasFailed(job.number())) {
            earlierJobs.addFailure(job.number(), treatment);
            onEarlierFailure.failedEarlier(
                    job, earlier.describeFailure(job.number()), () -> command.forShell(job, command.formFor(job, 1), 1));
        } else {
            earlierJobs.addSuccess(treatment);
        }
        return treatment == Treatment.SKIPPED;
    }

    void onEarlierFailure(FailureListener listener) {
        onEarlierFailure = listener;
    }

    EarlierJobs earlierJobs() {
        return earlierJobs;
    }

    /** Returns the job log, if another run could resume it. */
    Optional<RunFields.Log> resumableLog() {
        return log.flatMap(JobLogFiles::lockedPath).map(path -> new RunFields.Log(path, earlier.exists()));
    }

    /** Prints a message if any jobs were skipped even though they failed in the earlier run. */
    void reportSkippedFailures() {
        long count = earlierJobs.failed();
        if (count > 0) {
            screen.printError("braid run: skipped " + count + (count == 1 ? " job" : " jobs")
                    + " that failed in an earlier run; use --resume-failed to rerun " + (count == 1 ? "it" : "them"));
        }
    }

    /** Returns the job's result if an earlier run completed the job but did not print its output. */
    Optional<JobResult> unprintedResult(Job job) {
        if (!earlier.isDone(job.number())) {
            return Optional.empty();
        }
        JobOutcome outcome = earlier.hasFailed(job.number()) ? JobOutcome.FAILED : JobOutcome.OK;
        return waiting().flatMap(outputs -> outputs.leftBy(job.number()))
                .map(output -> JobResult.ofEarlierRun(job, command.formFor(job, 1), outcome, output));
    }

    private Optional<WaitingOutputs> waiting() {
        return log.flatMap(JobLogFiles::waiting);
    }

    /** Returns a report that also stores outputs in files, if {@code --results} was given. */
    Report withResultFiles(Report report) throws UsageException {
        Optional<Bytes> directory = options.records().results();
        if (directory.isEmpty()) {
            return report;
        }
        try {
            results = Optional.of(ResultDirectory.open(directory.get(), earlier));
            return new StoringReport(results.get(), report);
        } catch (IOException e) {
            throw new UsageException("--results: " + e.getMessage());
        }
    }

    /** Opens the job log. Unless this run resumes or appends, that truncates it. */
    void openJobLog() throws UsageException {
        if (log.isPresent()) {
            log.get().open(earlier);
        }
    }

    /**
     * Reserves the job's number and makes room for its output. Must be called by one thread at a time, before the job starts.
     *
     * @throws InputException if the output of another run is in the way
     */
    void onTaken(Job job) {
        if (earlier.isDone(job.number())) {
            return;
        }
        unlogged.incrementAndGet();
        if (hasLinePerJob()) {
            log.flatMap(JobLogFiles::checksums)
                    .ifPresent(file -> file.append(job.number(), ChecksumFile.UNFINISHED, InputChecksum.of(job.arguments())));
        }
        if (results.isPresent() && !results.get().replacesInputOf(job)) {
            takeOver(results.get());
            results.get().record(job.number(), ChecksumFile.UNFINISHED, job.isBlock() ? new long[0] : resultChecksums(job));
        }
    }

    private static void takeOver(ResultDirectory directory) {
        try {
            directory.takeOver();
        } catch (IOException e) {
            throw new InputException(
                    "--results: the output of an earlier run cannot be moved aside: " + e.getMessage() + "; use another directory");
        }
    }

    /**
     * Moves the output of a finished job that cannot be printed yet into files, and then logs the job. Returns a result that refers to
     * those files. If there is no log or the output cannot be stored, returns the original result without logging it.
     */
    JobResult logWaiting(JobResult result) {
        Optional<JobResult> stored = waiting().flatMap(outputs -> outputs.store(result));
        stored.ifPresent(this::append);
        return stored.orElse(result);
    }

    /** Logs a job whose output has been printed, unless the job is already logged. */
    void logPrinted(JobResult result) {
        if (!result.output().isStored()) {
            append(result);
        }
    }

    /** Cancelled jobs are omitted, so that a resumed run repeats them. */
    private void append(JobResult result) {
        Job job = result.job();
        Optional<TakenBlock> block = blocks.flatMap(source -> source.remove(job));
        if (result.outcome() == JobOutcome.CANCELLED || isLeftForResume(result)) {
            return;
        }
        // The log's own comments identify groups and the blocks of a stream.
        log.flatMap(JobLogFiles::checksums)
                .filter(_ -> hasLinePerJob() || block.filter(TakenBlock::isPart).isPresent())
                .ifPresent(file -> file.append(job.number(), JobLog.startTime(result),
                        block.map(TakenBlock::checksums).orElseGet(() -> new long[] {InputChecksum.of(job.arguments())})));
        results.ifPresent(directory -> directory.record(
                job.number(), JobLog.startTime(result), block.map(TakenBlock::checksums).orElseGet(() -> resultChecksums(job))));
        log.ifPresent(files -> files.append(result, block.map(TakenBlock::note)));
        unlogged.decrementAndGet();
    }

    /** With {@code -X}, each input has its own checksum, because the next run may group the same inputs differently. */
    private long[] resultChecksums(Job job) {
        Stream<List<Bytes>> inputs = options.sources().grouping().size() == Grouping.AS_MANY_AS_FIT
                ? job.batch().orElseThrow().inputs().stream().map(List::of)
                : Stream.of(job.arguments());
        long names = InputChecksum.of(job.columnNames());
        return inputs.mapToLong(values -> 31 * names + InputChecksum.of(values)).toArray();
    }

    /**
     * Returns whether to omit a job from the log so that {@code --resume} reruns it. This applies to failures that are not the job's fault.
     */
    boolean isLeftForResume(JobResult result) {
        return log.isPresent() && !result.hasVerdict() && !hasPrintedLive(result) && !log.get().hasUnrelatedEntry(result.job());
    }

    /** Returns whether running a job again would duplicate output. */
    private boolean hasPrintedLive(JobResult result) {
        return switch (options.output().delivery()) {
            case LINES, ORDERED_LINES, PIECES -> result.outputBytes() > 0;
            case ORDERED, UNORDERED -> false;
        };
    }

    /** Returns whether any entry of the job log could not be written. */
    boolean hasLostEntries() {
        return log.filter(JobLogFiles::hasLostEntries).isPresent();
    }

    /** Must be called if all jobs have been started and printed. Prints the saved output of lines that have left the input. */
    void onAllJobsEnded() {
        waiting().ifPresent(WaitingOutputs::printRest);
        if (unlogged.get() == 0) {
            markComplete();
        }
    }

    /** Records that the run has left nothing to do. */
    void markComplete() {
        log.filter(files -> !files.hasLostEntries()).ifPresent(JobLogFiles::markComplete);
    }

    /** Must be called if the input was empty. Otherwise, an earlier run's output would pass for this run's. */
    void onNoJobs() {
        results.ifPresent(RecordFiles::takeOver);
    }

    @Override
    public void close() {
        results.flatMap(ResultDirectory::settle)
                .ifPresent(moved -> screen.printError("braid run: --results: the output of an earlier run was moved to " + moved));
        results.ifPresent(ResultDirectory::close);
        log.ifPresent(JobLogFiles::close);
    }
}
