package dev.braid.cli.report;

import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.Separator;
import dev.braid.cli.input.StreamSource;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The jobs that an earlier run completed, according to the last entry for each job in the job log. Not thread-safe. */
public final class EarlierRun {

    private static final Pattern ENTRY =
            Pattern.compile("(\\d{1,9})(?:\t[^\t]*){3}\t(?:(\\d{1,18})|[^\t]*)\t[^\t]*\t(-?\\d+)\t(\\d+)\t(.*)", Pattern.DOTALL);

    private static final int MAX_WARNINGS = 5;

    private final Failures failures;
    private final SparseArray logged = new SparseArray();
    private final SparseArray failed = new SparseArray();
    private final LoggedBlocks blocks = new LoggedBlocks();
    private final LoggedBatches batches = new LoggedBatches();
    private final LoggedCommands commands = new LoggedCommands();
    private int warnings;

    /** Determines whether a resumed run skips or repeats the jobs that failed. */
    public enum Failures {
        SKIP,
        REPEAT
    }

    private EarlierRun(Failures failures) {
        this.failures = failures;
    }

    /** Returns an instance with no completed jobs. */
    public static EarlierRun none() {
        return new EarlierRun(Failures.SKIP);
    }

    /**
     * Reads a job log. A file that does not exist has no entries.
     *
     * @throws IOException if the file cannot be read or is not a job log; the message says why
     */
    public static EarlierRun read(Bytes log, Failures failures) throws IOException {
        var run = new EarlierRun(failures);
        if (!FdFile.exists(log)) {
            return run;
        }
        JobSource entries = new StreamSource(FdInput.open(log), Separator.NEWLINE);
        try {
            Job first = entries.next();
            if (first != null && !isBeginning(first.content().latin1())) {
                throw new IOException("not a job log; expected a header with nine columns (Seq, Host, …)");
            }
            for (Job entry = first; entry != null; entry = entries.next()) {
                Matcher fields = ENTRY.matcher(entry.content().latin1());
                if (fields.matches()) {
                    run.add(fields);
                }
            }
            return run;
        } catch (InputException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            entries.close();
        }
    }

    /** Returns whether a job log can start with this line. A log that was created with {@code +FILE} has no header. */
    private static boolean isBeginning(String line) {
        return line.equals(JobLog.HEADER) || ENTRY.matcher(line).matches();
    }

    private void add(Matcher fields) {
        int number = Integer.parseInt(fields.group(1));
        long size = fields.group(2) == null ? 0 : Long.parseLong(fields.group(2));
        Bytes command = new Bytes(fields.group(5));
        logged.setBit(number);
        if (fields.group(3).equals("0") && fields.group(4).equals("0")) {
            failed.clearBit(number);
        } else {
            failed.setBit(number);
        }
        if (isDone(number)) {
            blocks.addDone(number, size, command);
        } else {
            blocks.addRepeated(number, size, command);
        }
        if (!batches.add(number, command, this::isDone)) {
            commands.add(number, command);
        }
    }

    public LoggedBatches batches() {
        return batches;
    }

    public LoggedBlocks blocks() {
        return blocks;
    }

    /** Returns whether the job is in the log and does not need to run again. */
    public boolean isDone(long number) {
        return logged.hasBit(number) && (failures == Failures.SKIP || !failed.hasBit(number));
    }

    /** Returns whether the job's last log entry records a failure. */
    public boolean hasFailed(long number) {
        return failed.hasBit(number);
    }

    /** Warns if the log entry with this job's number was written for different input, which means that the input has changed. */
    public void compare(Job job, CommandForm form, Consumer<String> warn) {
        if (warnings < MAX_WARNINGS && !commands.isFor(job, form)) {
            warnings++;
            warn.accept(job + " is skipped, but the job log has a different job with that number. "
                    + "If the input has changed, start a new job log"
                    + (warnings == MAX_WARNINGS ? " (further warnings of this kind are suppressed)" : ""));
        }
    }
}
