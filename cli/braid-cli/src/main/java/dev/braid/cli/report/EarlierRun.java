package dev.braid.cli.report;

import dev.braid.cli.input.Line;
import dev.braid.cli.input.LineSource;
import dev.braid.cli.input.Separator;
import dev.braid.cli.input.StreamSource;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.task.CommandForm;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines that an earlier run has done, according to their last entries in its job log. For use by one thread at a time. */
public final class EarlierRun {

    private static final Pattern ENTRY = Pattern.compile("(\\d{1,9})(?:\t[^\t]*){5}\t(-?\\d+)\t(\\d+)\t(.*)", Pattern.DOTALL);

    private static final int MAX_WARNINGS = 5;

    private final BitSet done = new BitSet();
    private final BitSet failed = new BitSet();
    private final LoggedCommands commands = new LoggedCommands();
    private int warnings;

    private EarlierRun() {}

    /** Returns a run that has done nothing. */
    public static EarlierRun none() {
        return new EarlierRun();
    }

    /**
     * Reads a job log. A file that does not exist has no entries.
     *
     * @param onlySuccesses whether failed lines count as not done
     * @throws IOException if the file cannot be read or is not a job log; the message says why
     */
    public static EarlierRun read(Bytes log, boolean onlySuccesses) throws IOException {
        var run = new EarlierRun();
        if (!FdFile.exists(log)) {
            return run;
        }
        LineSource lines = new StreamSource(FdInput.open(log), Separator.NEWLINE);
        var header = lines.next();
        if (header != null && !header.content().latin1().equals(JobLog.HEADER)) {
            throw new IOException("it is not a job log, whose first line names nine columns (Seq, Host, …)");
        }
        for (var line = header; line != null; line = lines.next()) {
            Matcher entry = ENTRY.matcher(line.content().latin1());
            if (entry.matches()) {
                int number = Integer.parseInt(entry.group(1));
                boolean isSuccess = entry.group(2).equals("0") && entry.group(3).equals("0");
                run.done.set(number, isSuccess || !onlySuccesses);
                run.failed.set(number, !isSuccess);
                run.commands.add(number, new Bytes(entry.group(4)));
            }
        }
        return run;
    }

    /** Returns whether a line is done. */
    public boolean isDone(long number) {
        return number <= Integer.MAX_VALUE && done.get((int) number);
    }

    /** Returns whether a line that is done has failed. */
    public boolean hasFailed(long number) {
        return failed.get((int) number);
    }

    /** Compares a line that is done with the one that was run then, and warns if another had its number: the list has changed. */
    public void compare(Line line, CommandForm form, Consumer<String> warn) {
        if (warnings < MAX_WARNINGS && !commands.isFor(line, form)) {
            warnings++;
            warn.accept(line + " is left out, but in the job log another line has its number. If the list has changed, begin a new log"
                    + (warnings == MAX_WARNINGS ? " (further lines like this are not shown)" : ""));
        }
    }
}
