package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.output.Screen;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.LineOutcome;
import dev.braid.cli.task.TaskResult;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A file with an entry for each line that was run, in GNU parallel's format. Its first line names the nine columns and thereby the version
 * of the format. Safe for use by many threads.
 */
public final class JobLog implements AutoCloseable {

    static final String HEADER = "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand";

    /** Written if the process has no exit status, or one that does not count. */
    private static final int NO_STATUS = -1;

    private final Screen screen;

    /** Null if no log is kept. */
    private final @Nullable FdFile file;

    private final boolean isFile;

    /** Guarded by this. */
    private boolean isComplete = true;

    private JobLog(Screen screen, @Nullable FdFile file) {
        this.screen = screen;
        this.file = file;
        this.isFile = file != null && file.isRegular();
    }

    /** Returns a log without a file. */
    public static JobLog none(Screen screen) {
        return new JobLog(screen, null);
    }

    /**
     * Opens a log, either a new one or one to append to.
     *
     * @throws IOException if the file cannot be written; the message says why
     */
    public static JobLog open(Bytes name, boolean isAppended, Screen screen) throws IOException {
        FdFile file = isAppended ? FdFile.append(name) : FdFile.replace(name);
        int last = file.lastByte();
        if (last != '\n') {
            file.write(((last < 0 ? HEADER : "") + "\n").getBytes(StandardCharsets.US_ASCII)); // ends an entry that was cut off
        }
        return new JobLog(screen, file);
    }

    /** Appends a line that was run. Cancelled lines are left out, so that a resumed run repeats them. */
    public void append(TaskResult result) {
        if (file != null && result.outcome() != LineOutcome.CANCELLED) {
            write(file, entry(result));
        }
    }

    private synchronized void write(FdFile target, String entry) {
        try {
            target.write(entry.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            if (isComplete) {
                isComplete = false;
                screen.printError("braid run: the job log is incomplete: " + e.getMessage());
            }
        }
    }

    /** Returns whether entries are written into a file, and not to a device or nowhere. */
    public boolean isFile() {
        return isFile;
    }

    /** Returns whether all entries could be written. */
    public synchronized boolean isComplete() {
        return isComplete;
    }

    private static String entry(TaskResult result) {
        TerminationStatus exit = result.terminationIfAny().orElse(new TerminationStatus(NO_STATUS, 0));
        return String.format(
                Locale.ROOT,
                "%d\t%s\t%.3f\t%10.3f\t0\t%d\t%d\t%d\t%s\n",
                result.line().number(),
                result.member().isEmpty() ? ":" : result.member(),
                seconds(Duration.between(Instant.EPOCH, result.start())),
                seconds(result.duration()),
                result.outputBytes(),
                result.outcome() == LineOutcome.TIMEOUT ? NO_STATUS : exit.exitStatus(),
                exit.signal(),
                Bytes.of(result.commandLine()).latin1());
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
