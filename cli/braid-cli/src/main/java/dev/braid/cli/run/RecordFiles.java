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
import dev.braid.cli.task.TaskResult;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The files that record a run, and those that an earlier run of the same lines has left. Safe for use by many threads. */
final class RecordFiles implements AutoCloseable {

    private final RunOptions options;
    private final Records records;
    private final JobCommand command;
    private final Screen screen;
    private final Optional<LogTarget> target;

    /** How many failed jobs of the earlier run were skipped so far; incremented by the thread that takes lines. */
    private final AtomicLong skippedFailures = new AtomicLong();

    // Set before any line runs. Only a run that holds the lock may change the waiting outputs.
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

    /** Returns whether the directory of a file is missing, and creating {@code results} creates it. */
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
     * Returns the source to take lines from. If there is a job log, blocks are verified against it and described in it.
     *
     * @param arguments the command line
     * @throws UsageException if the earlier run had other blocks; {@code source} is then closed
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

    /** Returns whether an earlier run has done a line, and warns if that was another line. Must be called by one thread at a time. */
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

    /** Prints how many jobs were skipped although they had failed, if any. */
    void warnOfSkippedFailures() {
        long count = skippedFailures.get();
        if (count > 0) {
            screen.printError("braid run: skipped " + count + (count == 1 ? " job" : " jobs")
                    + " that failed in an earlier run; use --resume-failed to rerun " + (count == 1 ? "it" : "them"));
        }
    }

    /** Returns the result of a line that an earlier run has done and not printed; empty if the line must run. */
    Optional<TaskResult> unprintedResult(Job job) {
        if (!earlier.isDone(job.number())) {
            return Optional.empty();
        }
        JobOutcome outcome = earlier.hasFailed(job.number()) ? JobOutcome.FAILED : JobOutcome.OK;
        return waiting.flatMap(outputs -> outputs.leftBy(job.number()))
                .map(output -> TaskResult.ofEarlierRun(job, command.formFor(job, 1), outcome, output));
    }

    /** Opens the job log. Empties the file, and deletes outputs that wait beside it, unless this run resumes or appends. */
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
        waiting.ifPresent(outputs -> outputs.retain(earlier::isDone)); // nothing is done if this run resumes none
    }

    private FdFile openLogFile(LogTarget named) throws IOException {
        if (lock.isEmpty()) { // a device or a pipe
            return isResumed() ? FdFile.append(named.name()) : FdFile.replace(named.name());
        }
        FdFile file = lock.get().use();
        if (named.mode() == LogTarget.Mode.REPLACE && !isResumed()) {
            file.truncate();
        }
        int last = file.lastByte();
        if (last >= 0 && last != '\n') {
            file.write('\n'); // ends an entry that was cut off
        }
        return file;
    }

    /**
     * Logs a line that has ended and whose output has to wait, which it does in files from now on. Returns the result with that output. If
     * there is no log, or no room for the output, the result is the same and not logged yet.
     */
    TaskResult logWaiting(TaskResult result) {
        Optional<TaskResult> stored = waiting.flatMap(outputs -> outputs.store(result));
        stored.ifPresent(this::append);
        return stored.orElse(result);
    }

    /** Logs a line whose output was printed, unless it is logged already. */
    void logPrinted(TaskResult result) {
        if (!result.output().isStored()) {
            append(result);
        }
    }

    private void append(TaskResult result) {
        Optional<BlockNote> note = blocks.flatMap(source -> source.takeNote(result.job()));
        if (!isLeftForResume(result)) {
            log.ifPresent(entries -> entries.append(result, note));
        }
    }

    /** Returns whether a job is omitted from the log for lack of a verdict, so that {@code --resume} runs it. */
    boolean isLeftForResume(TaskResult result) {
        return log.isPresent() && !result.hasVerdict() && !hasPrintedLive(result) && !hasUnrelatedEntry(result.job());
    }

    /** Returns whether running a job again would duplicate output. */
    private boolean hasPrintedLive(TaskResult result) {
        return switch (options.output().delivery()) {
            case LINES, PIECES -> result.outputBytes() > 0;
            case ORDERED, UNORDERED -> false;
        };
    }

    /** Returns whether {@code +FILE} has another run's entry with this job number, which would count for the job unless superseded. */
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
            return true; // a resumed run reports a logged failure, but would skip a stale success silently
        }
    }

    /** Returns whether all entries of the job log could be written. */
    boolean isLogComplete() {
        return log.map(JobLog::isComplete).orElse(true);
    }

    /** Returns a report that also stores outputs in files, if {@code --results} was given. */
    Report withResultFiles(Report report) throws UsageException {
        Optional<Bytes> folder = records.results();
        try {
            return folder.isEmpty() ? report : new StoringReport(folder.get(), report);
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
