package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The jobs that an earlier run completed, according to the last entry for each job number in the job log. The {@link ChecksumFile} beside
 * the log tells which input each job had. Does not change after it has been read.
 */
public final class EarlierRun {

    private static final Pattern ENTRY = Pattern.compile(
            "(?:\u00ef\u00bb\u00bf)?(?<number>\\d{1,9})\t[^\t]*\t(?<start>[^\t]*)\t[^\t]*\t(?:(?<size>\\d{1,18})|[^\t]*)\t[^\t]*"
                    + "\t(?<exit>-?\\d+)\t(?<signal>\\d+)\t(?<command>.*)",
            Pattern.DOTALL);

    private static final Predicate<String> SMALL_NUMBER = Pattern.compile("\\d{1,3}").asMatchPredicate();

    private static final long LOGGED = 1;
    private static final long FAILED = 2;
    private static final int STATUS_SHIFT = 8;
    private static final int SIGNAL_SHIFT = 16;
    private static final int BYTE_MASK = 0xff;

    private final Failures failures;

    /** The flags above, a byte each for the exit status and the signal, and in the upper half a hash of the entry's start time. */
    private final SparseArray entries = new SparseArray();

    private final LoggedBlocks blocks = new LoggedBlocks();
    private final LoggedBatches batches = new LoggedBatches();
    private final LoggedCommands commands;
    private SparseArray checksums = new SparseArray();
    private boolean hasChecksums;
    private boolean exists;

    /** Determines whether a resumed run skips or repeats the jobs that failed. */
    public enum Failures {
        SKIP,
        REPEAT
    }

    private EarlierRun(Bytes log, Failures failures) {
        this.failures = failures;
        this.commands = new LoggedCommands(log);
    }

    /** Returns an instance with no completed jobs. */
    public static EarlierRun none() {
        return new EarlierRun(Bytes.of(""), Failures.SKIP);
    }

    /**
     * Reads a job log. A file that does not exist has no entries.
     *
     * @throws IOException if the file cannot be read or is not a job log; the message says why
     */
    public static EarlierRun read(Bytes log, Failures failures) throws IOException {
        var run = new EarlierRun(log, failures);
        if (FdFile.exists(log)) {
            run.exists = FileStatus.hasContent(log);
            run.readEntries(log);
            run.readChecksums(ChecksumFile.nameFor(log));
        }
        return run;
    }

    private void readEntries(Bytes log) throws IOException {
        Matcher fields = ENTRY.matcher("");
        var hasStarted = new AtomicBoolean();
        LogLines.read(log, (line, offset) -> {
            if (fields.reset(line).matches()) {
                add(fields, offset);
            } else if (!hasStarted.get() && !line.isEmpty() && !line.endsWith(JobLog.HEADER)) { // +FILE creates a log without a header
                throw new IOException("not a job log; expected a header with nine columns (Seq, Host, …)");
            }
            hasStarted.compareAndSet(false, !line.isEmpty());
        });
    }

    private void add(Matcher fields, long offset) {
        int number = Integer.parseInt(fields.group("number"));
        long size = fields.group("size") == null ? 0 : Long.parseLong(fields.group("size"));
        Bytes command = new Bytes(fields.group("command"));
        boolean isSuccess = fields.group("exit").equals("0") && fields.group("signal").equals("0");
        long failure = isSuccess ? 0 : FAILED | termination(fields.group("exit"), fields.group("signal"));
        entries.set(number, ((long) fields.group("start").hashCode() << Integer.SIZE) | LOGGED | failure);
        if (isDone(number)) {
            blocks.addDone(number, size, command);
        } else {
            blocks.addRepeated(number, size, command);
        }
        if (!batches.add(number, command, this::isDone)) {
            commands.add(number, offset + fields.start("command"), command);
        }
    }

    /** Returns the bits for an exit status and a signal, or 0 if the job had no status of its own, as after a timeout. */
    private static long termination(String status, String signal) {
        if (!SMALL_NUMBER.test(status) || !SMALL_NUMBER.test(signal)) {
            return 0;
        }
        return ((Long.parseLong(status) & BYTE_MASK) << STATUS_SHIFT) | ((Long.parseLong(signal) & BYTE_MASK) << SIGNAL_SHIFT);
    }

    /** Also keeps the checksums of unfinished jobs, to reserve their numbers, unless the whole file belongs to another log. */
    private void readChecksums(Bytes file) {
        ChecksumFile.read(file, line -> {
            boolean hasEntry = hasEntry(line);
            hasChecksums |= hasEntry;
            if (hasEntry || entries.get(line.number()) == 0) {
                checksums.set(line.number(), line.checksum());
            }
        });
        if (!hasChecksums) {
            checksums = new SparseArray();
        }
    }

    /** Returns whether the line was written for its job's last entry. */
    boolean hasEntry(ChecksumFile.Line line) {
        long entry = entries.get(line.number());
        return entry != 0 && (int) (entry >> Integer.SIZE) == line.startTime().hashCode();
    }

    public LoggedBatches batches() {
        return batches;
    }

    public LoggedBlocks blocks() {
        return blocks;
    }

    LoggedCommands commands() {
        return commands;
    }

    SparseArray checksums() {
        return checksums;
    }

    /** Returns whether there was an earlier run, even if it finished no job. */
    public boolean exists() {
        return exists;
    }

    public boolean hasEntries() {
        return !entries.isEmpty();
    }

    /** Returns whether any entry has a checksum. */
    public boolean hasChecksums() {
        return hasChecksums;
    }

    /** Returns the checksum of the job's input, or 0 if it is unknown. */
    public long checksum(long number) {
        return checksums.get(number);
    }

    /** Returns whether the job was logged by GNU parallel or an earlier version, or its checksum has been lost. */
    boolean lacksChecksum(long number) {
        return entries.get(number) != 0 && checksums.get(number) == 0;
    }

    /** Returns whether an earlier run gave this number to a job, even if the job did not finish. */
    boolean isUsed(long number) {
        return entries.get(number) != 0 || checksums.get(number) != 0;
    }

    long highestNumber() {
        return Math.max(entries.descendingIndexes().findFirst().orElse(0), checksums.descendingIndexes().findFirst().orElse(0));
    }

    /** Returns whether the job is in the log and does not need to run again. */
    public boolean isDone(long number) {
        return entries.get(number) != 0 && (failures == Failures.SKIP || !hasFailed(number));
    }

    /** Returns whether the job's last log entry records a failure. */
    public boolean hasFailed(long number) {
        return (entries.get(number) & FAILED) != 0;
    }

    /** Describes how a job failed, as in {@code exit status 3}. */
    public String describeFailure(long number) {
        long entry = entries.get(number);
        var ending = new TerminationStatus((int) (entry >> STATUS_SHIFT) & BYTE_MASK, (int) (entry >> SIGNAL_SHIFT) & BYTE_MASK);
        return ending.isSuccess() ? "failure" : ending.describe();
    }
}
