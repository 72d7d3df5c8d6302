package dev.braid.cli.run;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.BlockLayout;
import dev.braid.cli.plan.LogTarget;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.plan.RunOptions.Records;
import dev.braid.cli.plan.RunOptions.Resumption;
import dev.braid.cli.report.BlockNote;
import dev.braid.cli.report.EarlierRun;
import dev.braid.cli.report.EarlierRun.Failures;
import dev.braid.cli.report.JobLog;
import dev.braid.cli.report.JobLogLock;
import dev.braid.cli.report.LoggedBatches;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.StoringReport;
import dev.braid.cli.report.WaitingOutputs;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Manages the job log and the stored output of a run, including the files left by an earlier run. Thread-safe. */
final class RecordFiles implements AutoCloseable {

    private final RunOptions options;
    private final Records records;
    private final JobCommand command;
    private final Screen screen;
    private final Optional<LogTarget> target;

    /** The number of jobs skipped so far that failed in the earlier run. Incremented by the consumer thread. */
    private final AtomicLong skippedFailures = new AtomicLong();

    // These fields are set before any job starts. Only a run that holds the lock may modify the stored output.
    private Optional<JobLogLock> lock = Optional.empty();
    private Optional<WaitingOutputs> waiting = Optional.empty();
    private EarlierRun earlier = EarlierRun.none();
    private Optional<VerifiedBlocks> blocks = Optional.empty();
    private Optional<JobLog> log = Optional.empty();

    /** The entries of a log that this run appends to without resuming it. Read on first use, by {@link #hasUnrelatedEntry} only. */
    private @Nullable EarlierRun unrelated;

    private RecordFiles(RunOptions options, JobCommand command, Screen screen) throws UsageException {
        this.options = options;
        this.records = options.records();
        this.command = command;
        this.screen = screen;
        this.target = LogTarget.of(records);
    }

    /**
     * Locks the job log unless this is a dry run, and then reads it if this run resumes an earlier one.
     *
     * @param command creates the commands of this run
     */
    static RecordFiles open(RunOptions options, JobCommand command, Screen screen) throws UsageException {
        var files = new RecordFiles(options, command, screen);
        if (files.target.isPresent() && !files.target.get().isStream()) {
            try {
                files.lockLog(files.target.get());
                files.readLog(files.target.get());
            } catch (UsageException e) {
                files.close();
                throw e;
            }
        }
        return files;
    }

    private void lockLog(LogTarget file) throws UsageException {
        if (options.isDryRun() || FileIdentity.of(file.name()).isEmpty()) {
            return;
        }
        try {
            if (!FdFile.exists(file.name()) && records.results().filter(results -> isCreatedWith(results, file.name())).isPresent()) {
                Folder.createAll(records.results().get());
            }
            lock = Optional.of(JobLogLock.acquire(file.name(), message -> screen.printError("braid run: " + message)));
        } catch (IOException e) {
            throw file.invalid("cannot be written: " + e.getMessage());
        }
        waiting = Optional.of(new WaitingOutputs(file.name(), screen));
        if (file.mode() == LogTarget.Mode.APPEND && !isResumed() && waiting.get().hasLeftovers()) {
            throw file.invalid("an earlier run left unprinted output in " + JobFiles.waiting(file.name()).directory()
                    + "; add --resume to print it, or delete that directory");
        }
    }

    /** Returns whether the parent directory of {@code file} is missing, but would be created along with {@code results}. */
    private static boolean isCreatedWith(Bytes results, Bytes file) {
        String path = FileIdentity.resolve(file).latin1();
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        return !FdFile.exists(new Bytes(parent)) && (FileIdentity.resolve(results).latin1() + "/").startsWith(parent);
    }

    private void readLog(LogTarget file) throws UsageException {
        if (!isResumed()) {
            return;
        }
        try {
            earlier = EarlierRun.read(file.name(), records.resumption() == Resumption.SUCCEEDED ? Failures.REPEAT : Failures.SKIP);
        } catch (IOException e) {
            throw file.invalid("cannot be read: " + e.getMessage());
        }
        Optional<String> conflict = earlier.batches().conflict(options.sources().grouping());
        if (conflict.isPresent()) {
            throw new UsageException(conflict.get());
        }
    }

    LoggedBatches loggedBatches() {
        return earlier.batches();
    }

    private boolean isResumed() {
        return records.resumption() != Resumption.NONE;
    }

    /**
     * Returns the source to take jobs from. If there is a job log, the returned source verifies each block against the log and prepares a
     * note for the block's log entry.
     *
     * @param arguments the command line
     * @throws UsageException if the blocks do not match the earlier run, in which case {@code source} is closed
     */
    JobSource verified(JobSource source, List<Bytes> arguments) throws UsageException {
        if (target.isEmpty()) {
            return source;
        }
        try {
            Optional<BlockLayout> layout = BlockLayout.of(options.sources(), arguments);
            if (layout.isEmpty()) {
                VerifiedBlocks.requireOptions(earlier.blocks(), "lines as arguments");
                return source;
            }
            blocks = Optional.of(VerifiedBlocks.of(source, layout.get(), earlier, screen));
            return blocks.get();
        } catch (UsageException e) {
            source.close();
            throw e;
        }
    }

    /**
     * Returns whether an earlier run completed the job, and warns if it was logged with different input. Must be called by one thread at a
     * time.
     */
    boolean isDone(Job job) {
        if (!earlier.isDone(job.number())) {
            return false;
        }
        if (blocks.isEmpty() && job.batch().isEmpty()) {
            earlier.compare(job, command.formFor(job, 1), message -> screen.printError("braid run: " + message));
        }
        if (earlier.hasFailed(job.number())) {
            skippedFailures.incrementAndGet();
        }
        return true;
    }

    /** Warns if any jobs were skipped even though they failed in the earlier run. */
    void warnOfSkippedFailures() {
        long count = skippedFailures.get();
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
        return waiting.flatMap(outputs -> outputs.leftBy(job.number()))
                .map(output -> JobResult.ofEarlierRun(job, command.formFor(job, 1), outcome, output));
    }

    /** Opens the job log. Unless this run resumes or appends, truncates the log and deletes any unprinted output stored with it. */
    void openJobLog() throws UsageException {
        if (target.isEmpty()) {
            return;
        }
        LogTarget named = target.get();
        try {
            log = Optional.of(switch (named.mode()) {
                case STANDARD_OUTPUT -> JobLog.printed((out, _) -> out, screen);
                case STANDARD_ERROR -> JobLog.printed((_, err) -> err, screen);
                case REPLACE, APPEND -> new JobLog(openLogFile(named), screen);
            });
            // As in GNU parallel, +FILE never gets a header.
            if (named.isStream() || (named.mode() == LogTarget.Mode.REPLACE && !FileStatus.hasContent(named.name()))) {
                log.get().writeHeader();
            }
        } catch (IOException e) {
            throw named.invalid("cannot be written: " + e.getMessage());
        }
        waiting.ifPresent(outputs -> outputs.retain(earlier::isDone)); // retains nothing unless this run is resuming
    }

    private FdFile openLogFile(LogTarget named) throws IOException {
        if (lock.isEmpty()) { // the log is a device or a pipe
            return isResumed() ? FdFile.append(named.name()) : FdFile.replace(named.name());
        }
        FdFile file = lock.get().use();
        if (named.mode() == LogTarget.Mode.REPLACE && !isResumed()) {
            file.truncate(0);
        }
        int last = file.lastByte();
        if (last >= 0 && last != '\n') {
            file.write('\n'); // terminates a truncated entry
        }
        return file;
    }

    /**
     * Moves the output of a finished job that cannot be printed yet into files, and then logs the job. Returns a result that refers to
     * those files. If there is no log or the output cannot be stored, returns the original result without logging it.
     */
    JobResult logWaiting(JobResult result) {
        Optional<JobResult> stored = waiting.flatMap(outputs -> outputs.store(result));
        stored.ifPresent(this::append);
        return stored.orElse(result);
    }

    /** Logs a job whose output has been printed, unless the job is already logged. */
    void logPrinted(JobResult result) {
        if (!result.output().isStored()) {
            append(result);
        }
    }

    private void append(JobResult result) {
        Optional<BlockNote> note = blocks.flatMap(source -> source.takeNote(result.job()));
        if (!isLeftForResume(result)) {
            log.ifPresent(entries -> entries.append(result, note));
        }
    }

    /**
     * Returns whether to omit a job from the log so that {@code --resume} reruns it. This applies to failures that are not the job's fault.
     */
    boolean isLeftForResume(JobResult result) {
        return log.isPresent() && !result.hasVerdict() && !hasPrintedLive(result) && !hasUnrelatedEntry(result.job());
    }

    /** Returns whether running a job again would duplicate output. */
    private boolean hasPrintedLive(JobResult result) {
        return switch (options.output().delivery()) {
            case LINES, ORDERED_LINES, PIECES -> result.outputBytes() > 0;
            case ORDERED, UNORDERED -> false;
        };
    }

    /**
     * Returns whether the log that this run appends to ({@code +FILE}) already has another run's entry with this job number. A resumed run
     * would mistake that entry for this job's result, unless a newer entry supersedes it.
     */
    private synchronized boolean hasUnrelatedEntry(Job job) {
        LogTarget file = target.orElseThrow();
        if (file.mode() != LogTarget.Mode.APPEND || isResumed() || lock.isEmpty()) {
            return false;
        }
        try {
            if (unrelated == null) {
                unrelated = EarlierRun.read(file.name(), Failures.SKIP);
            }
            return unrelated.isDone(job.number());
        } catch (IOException e) {
            // When in doubt, log the job. A resumed run warns about a logged failure, but would silently trust a stale success.
            return true;
        }
    }

    /** Returns whether all entries of the job log could be written. */
    boolean isLogComplete() {
        return log.map(JobLog::isComplete).orElse(true);
    }

    /** Returns a report that also stores outputs in files, if {@code --results} was given. */
    Report withResultFiles(Report report) throws UsageException {
        Optional<Bytes> directory = records.results();
        try {
            return directory.isEmpty() ? report : new StoringReport(directory.get(), report);
        } catch (IOException e) {
            throw new UsageException("--results: cannot create the directory: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        waiting.ifPresent(WaitingOutputs::close);
        log.ifPresent(JobLog::close);
        lock.ifPresent(JobLogLock::close);
    }
}
