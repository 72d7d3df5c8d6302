package dev.braid.cli.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.output.Screen;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * A file with an entry for each job that ran, in GNU parallel's format. The header lists the nine columns, which also identifies the format
 * version. Thread-safe.
 */
public final class JobLog implements AutoCloseable {

    static final String HEADER = "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand";

    /** Logged in place of the exit status if the job has none or timed out. */
    private static final int NO_STATUS = -1;

    private final Screen screen;
    private final OutputStream target;

    /** Guarded by this. */
    private boolean isComplete = true;

    /** Whether the log may end with part of a line, which must not merge with the next entry. */
    @GuardedBy("this")
    private boolean isTorn;

    /** @param target receives each line in a single write */
    public JobLog(OutputStream target, Screen screen) {
        this.screen = screen;
        this.target = target;
    }

    /** Returns a log that is printed along with the job output. {@code choice} selects either stdout or stderr. */
    public static JobLog printed(BinaryOperator<OutputStream> choice, Screen screen) {
        return new JobLog(new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                screen.write((out, err) -> choice.apply(out, err).write(bytes, from, length));
            }
        }, screen);
    }

    /** Writes the names of the columns. */
    public void writeHeader() throws IOException {
        writeLine(HEADER + "\n");
    }

    /** Appends an entry for a finished job. */
    public void append(JobResult result, Optional<BlockNote> block) {
        write(entry(result, block));
    }

    private synchronized void write(String entry) {
        try {
            writeLine(entry);
        } catch (IOException e) {
            if (isComplete) {
                isComplete = false;
                screen.printError("braid run: the job log is incomplete: " + e.getMessage());
            }
        }
    }

    /** Writes a line, or removes the written part if that fails. An entry that has lost its range of inputs would prevent resuming. */
    private synchronized void writeLine(String line) throws IOException {
        long size = target instanceof FdFile file ? file.seekToEnd() : 0;
        try {
            target.write((isTorn ? "\n" + line : line).getBytes(StandardCharsets.ISO_8859_1));
            isTorn = false;
        } catch (IOException e) {
            isTorn |= !(target instanceof FdFile file && tryTruncate(file, size));
            throw e;
        }
    }

    private static boolean tryTruncate(FdFile file, long size) {
        try {
            file.truncate(size);
            return true;
        } catch (IOException e) {
            return false; // for example, the file is append-only
        }
    }

    /** Returns whether all entries could be written. */
    public synchronized boolean isComplete() {
        return isComplete;
    }

    private static String entry(JobResult result, Optional<BlockNote> block) {
        TerminationStatus exit = result.terminationIfAny().orElse(new TerminationStatus(NO_STATUS, 0));
        String comment = block.map(BlockNote::comment)
                .or(() -> result.job().batch().map(BatchNote::of).map(BatchNote::comment))
                .orElse("");
        return String.format(
                Locale.ROOT,
                "%d\t%s\t%s\t%10.3f\t%d\t%d\t%d\t%d\t%s\n",
                result.job().number(),
                result.member().isEmpty() ? ":" : result.member(),
                startTime(result),
                result.duration().toMillis() / 1000.0,
                block.map(BlockNote::size).orElse(0L),
                result.outputBytes(),
                result.outcome() == JobOutcome.TIMEOUT ? NO_STATUS : exit.exitStatus(),
                exit.signal(),
                Bytes.of(result.commandLine() + comment).latin1());
    }

    /** Returns the text of an entry's Starttime column. */
    public static String startTime(JobResult result) {
        return String.format(Locale.ROOT, "%.3f", result.start().toEpochMilli() / 1000.0);
    }

    @Override
    public void close() {
        if (target instanceof FdFile file) {
            file.close();
        }
    }
}
