package dev.braid.cli.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Job;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.LogTarget;
import dev.braid.cli.plan.RunOptions.Records;
import dev.braid.cli.plan.RunOptions.Resumption;
import dev.braid.cli.report.BlockNote;
import dev.braid.cli.report.ChecksumFile;
import dev.braid.cli.report.EarlierRun;
import dev.braid.cli.report.EarlierRun.Failures;
import dev.braid.cli.report.InterruptedLog;
import dev.braid.cli.report.JobLog;
import dev.braid.cli.report.JobLogLock;
import dev.braid.cli.report.WaitingOutputs;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens, writes and closes a job log together with the checksums and the unprinted output that are stored beside it. Thread-safe. */
final class JobLogFiles implements AutoCloseable {

    private final LogTarget target;
    private final Records records;
    private final Screen screen;

    // These fields are set before any job starts. Only a run that holds the lock may modify the files beside the log.
    private Optional<JobLogLock> lock = Optional.empty();
    private Optional<WaitingOutputs> waiting = Optional.empty();
    private Optional<ChecksumFile> checksums = Optional.empty();
    private Optional<JobLog> log = Optional.empty();

    /** The entries of a log that this run appends to without resuming it. Read on first use. */
    @GuardedBy("this")
    private @Nullable EarlierRun unrelated;

    JobLogFiles(LogTarget target, Records records, Screen screen) {
        this.target = target;
        this.records = records;
        this.screen = screen;
    }

    /** Locks the log, unless it is a stream, a device or a pipe. */
    void lock() throws UsageException {
        Bytes name = target.name();
        if (target.isStream() || FileIdentity.of(name).isEmpty()) {
            return;
        }
        try {
            if (!FdFile.exists(name) && records.results().filter(results -> isCreatedWith(results, name)).isPresent()) {
                Folder.createAll(records.results().get());
            }
            lock = Optional.of(JobLogLock.acquire(name, message -> screen.printError("braid run: " + message)));
        } catch (IOException e) {
            throw target.invalid("cannot be written: " + e.getMessage());
        }
        waiting = Optional.of(new WaitingOutputs(name, screen));
        if (target.mode() == LogTarget.Mode.APPEND && !isResumed() && waiting.get().hasLeftovers()) {
            throw target.invalid("an earlier run left unprinted output in " + JobFiles.waiting(name).directory()
                    + "; add --resume to print it, or delete that directory");
        }
    }

    /** Returns whether the parent directory of {@code file} is missing, but would be created along with {@code results}. */
    private static boolean isCreatedWith(Bytes results, Bytes file) {
        String path = FileIdentity.resolve(file).latin1();
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        return !FdFile.exists(new Bytes(parent)) && (FileIdentity.resolve(results).latin1() + "/").startsWith(parent);
    }

    private boolean isResumed() {
        return records.resumption() != Resumption.NONE;
    }

    /** Reads the log if this run resumes an earlier one. */
    EarlierRun readEarlierRun() throws UsageException {
        try {
            return switch (records.resumption()) {
                case NONE -> EarlierRun.none();
                case SUCCEEDED -> EarlierRun.read(target.name(), Failures.REPEAT);
                case ALL_DONE -> EarlierRun.read(target.name(), Failures.SKIP);
            };
        } catch (IOException e) {
            throw target.invalid("cannot be read: " + e.getMessage());
        }
    }

    /** Opens the log for writing. Unless this run resumes or appends, truncates it, after saving the log of an interrupted run. */
    void open(EarlierRun earlier) throws UsageException {
        try {
            log = Optional.of(switch (target.mode()) {
                case STANDARD_OUTPUT -> JobLog.printed((out, _) -> out, screen);
                case STANDARD_ERROR -> JobLog.printed((_, err) -> err, screen);
                case REPLACE, APPEND -> new JobLog(lock.isPresent() ? openLocked(earlier) : openDevice(), screen);
            });
            // As in GNU parallel, +FILE never gets a header.
            if (target.isStream() || (target.mode() == LogTarget.Mode.REPLACE && !FileStatus.hasContent(target.name()))) {
                log.get().writeHeader();
            }
        } catch (IOException e) {
            throw target.invalid("cannot be written: " + e.getMessage());
        }
        waiting.ifPresent(outputs -> outputs.retain(earlier::isDone)); // retains nothing unless this run is resuming
    }

    private FdFile openDevice() throws IOException {
        return isResumed() ? FdFile.appendPrivate(target.name()) : FdFile.replace(target.name());
    }

    private FdFile openLocked(EarlierRun earlier) throws IOException, UsageException {
        FdFile file = lock.orElseThrow().use();
        checksums = tryOpenChecksums();
        if (target.mode() == LogTarget.Mode.REPLACE && !isResumed()) {
            moveAsideIfInterrupted(file.seekToEnd());
            file.truncate(0);
            file.tryMakePrivate();
        }
        int last = file.lastByte();
        if (checksums.isPresent() && (last < 0 || (isResumed() && !earlier.hasChecksums()))) {
            checksums.get().clear();
        }
        if (last >= 0 && last != '\n') {
            file.write('\n'); // terminates a truncated entry
        }
        return file;
    }

    private Optional<ChecksumFile> tryOpenChecksums() {
        try {
            return Optional.of(ChecksumFile.open(ChecksumFile.nameFor(target.name()), FdFile::appendPrivate));
        } catch (IOException e) {
            return Optional.empty(); // the log can still be resumed, like one that GNU parallel wrote
        }
    }

    private void moveAsideIfInterrupted(long size) throws UsageException {
        try {
            InterruptedLog.moveAside(target.name(), size, checksums, waiting.orElseThrow()).ifPresent(copy -> screen.printError(
                    "braid run: the job log " + target.name() + " may belong to an unfinished run, so it was moved to " + copy
                            + "; to continue that run, use --resume --joblog " + ShellQuoter.quote(copy)
                            + (records.results().isPresent() ? ", with --results set to where its output is moved" : "")));
        } catch (IOException e) {
            throw target.invalid("the log of an unfinished run cannot be moved aside: " + e.getMessage()
                    + "; add --resume to continue that run, or use another file");
        }
    }

    /** Returns the absolute path of the log, unless it is a stream, a device or a pipe. */
    Optional<Bytes> lockedPath() {
        return lock.map(_ -> FileIdentity.resolve(target.name()));
    }

    Optional<WaitingOutputs> waiting() {
        return waiting;
    }

    Optional<ChecksumFile> checksums() {
        return checksums;
    }

    void append(JobResult result, Optional<BlockNote> note) {
        log.ifPresent(entries -> entries.append(result, note));
    }

    /**
     * Returns whether the log that this run appends to ({@code +FILE}) already has another run's entry with this job number. A resumed run
     * would mistake that entry for this job's result, unless a newer entry supersedes it.
     */
    synchronized boolean hasUnrelatedEntry(Job job) {
        if (target.mode() != LogTarget.Mode.APPEND || isResumed() || lock.isEmpty()) {
            return false;
        }
        try {
            if (unrelated == null) {
                unrelated = EarlierRun.read(target.name(), Failures.SKIP);
            }
            return unrelated.isDone(job.number());
        } catch (IOException e) {
            // When in doubt, log the job. A resumed run reports a logged failure, but would silently trust a stale success.
            return true;
        }
    }

    /** Returns whether any entry could not be written. */
    boolean hasLostEntries() {
        return !log.map(JobLog::isComplete).orElse(true);
    }

    /** Records that the run has left nothing to do, so that the next run may replace the log. */
    void markComplete() {
        checksums.ifPresent(file -> file.markComplete(lock.orElseThrow().use().seekToEnd()));
    }

    @Override
    public void close() {
        waiting.ifPresent(WaitingOutputs::close);
        checksums.ifPresent(ChecksumFile::close);
        log.ifPresent(JobLog::close);
        lock.ifPresent(JobLogLock::close);
    }
}
