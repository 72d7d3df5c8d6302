package dev.braid.cli.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records which input belongs to which job number, beside a job log or in a {@code --results} directory. Thread-safe.
 *
 * <pre>
 * Seq  Checksum          Starttime
 * 57   1f0c9a3e60c07dfe  -                 job 57 was taken from the input
 * 57   1f0c9a3e60c07dfe  1799417067.123    the log's entry for job 57 with this start time had this input
 * complete 4711                            the run left nothing to do, and its log had this size
 * </pre>
 *
 * <p>The start time ties a line to one log entry, because GNU parallel or an editor can change the log without changing this file. A line
 * is written before its entry, so that a killed run leaves no entry without a checksum. Write errors are not reported: an entry without a
 * checksum is verified by its command, and a result without one is never deleted.
 */
public final class ChecksumFile implements AutoCloseable {

    /** The start time of a job that has not finished. */
    public static final String UNFINISHED = "-";

    private static final String SUFFIX = ".braid-sums";
    private static final String HEADER = "Seq\tChecksum\tStarttime";
    private static final Pattern LINE = Pattern.compile("([1-9]\\d{0,8})\t(\\p{XDigit}{16})\t(.+)");

    record Line(int number, long checksum, String startTime) {

        boolean isFinished() {
            return !startTime.equals(UNFINISHED);
        }
    }

    /** Opens a file for appending, with the permissions of the data that it describes. */
    @FunctionalInterface
    public interface Opener {

        FdFile open(Bytes name) throws IOException;
    }

    private final Bytes name;
    private final FdFile file;

    /** Whether the file is known to end with a complete line. */
    @GuardedBy("this")
    private boolean isAtLineStart;

    private ChecksumFile(Bytes name, FdFile file) {
        this.name = name;
        this.file = file;
    }

    /** Returns the name of the file for a job log, or for a directory if {@code owner} ends with a slash. */
    public static Bytes nameFor(Bytes owner) {
        return new Bytes(owner.latin1() + SUFFIX);
    }

    /** Passes each intact line to {@code action}. A file that is missing, unreadable or of another kind has no lines. */
    static void read(Bytes name, Consumer<Line> action) {
        try {
            if (hasHeader(name)) {
                Matcher fields = LINE.matcher("");
                LogLines.read(name, (line, _) -> {
                    if (fields.reset(line).matches()) {
                        long checksum = HexFormat.fromHexDigitsToLong(fields.group(2));
                        action.accept(new Line(Integer.parseInt(fields.group(1)), checksum, fields.group(3)));
                    }
                });
            }
        } catch (IOException e) {
            // The remaining jobs are treated like the jobs in a log of GNU parallel.
        }
    }

    private static boolean hasHeader(Bytes name) throws IOException {
        if (!FileStatus.hasContent(name)) {
            return false;
        }
        try (FdInput in = FdInput.open(name)) {
            return in.readAt(0, HEADER.length()).latin1().equals(HEADER);
        }
    }

    /**
     * Opens a file for appending, and creates it if necessary.
     *
     * @throws IOException if the file cannot be written, or holds something else
     */
    public static ChecksumFile open(Bytes name, Opener opener) throws IOException {
        if (FileIdentity.of(name).isEmpty() || (FileStatus.hasContent(name) && !hasHeader(name))) {
            throw new IOException(name + ": not a checksum file");
        }
        var checksums = new ChecksumFile(name, opener.open(name));
        checksums.write("");
        return checksums;
    }

    Bytes name() {
        return name;
    }

    /** Locks the file until it is closed. Returns false if another run holds the lock. */
    boolean tryLock() {
        try {
            return file.tryLock();
        } catch (IOException e) {
            return true; // the file system has no locks
        }
    }

    /** Removes all lines. */
    public synchronized void clear() throws IOException {
        file.truncate(0);
        isAtLineStart = false;
        write("");
    }

    /** Appends a line for each checksum. */
    public void append(long number, String startTime, long... checksums) {
        var lines = new StringBuilder();
        for (long checksum : checksums) {
            lines.append(number).append('\t').append(HexFormat.of().toHexDigits(checksum)).append('\t').append(startTime).append('\n');
        }
        write(lines.toString());
    }

    /** Updates the modification time. */
    void touch() {
        write("\n");
    }

    /** Records that the run has left nothing to do. */
    public void markComplete(long logSize) {
        write(completion(logSize));
    }

    /** Returns whether the last run left nothing to do, and the log has not changed since. */
    boolean isComplete(long logSize) throws IOException {
        String last = "\n" + completion(logSize);
        try (FdInput in = FdInput.open(name)) {
            return in.readAt(Math.max(0, in.size() - last.length()), last.length()).latin1().equals(last);
        }
    }

    private static String completion(long logSize) {
        return "complete " + logSize + "\n";
    }

    /** Writes the header to an empty file, and terminates a line that a full disk or a crash has cut short. */
    private synchronized void write(String lines) {
        try {
            String start = isAtLineStart ? "" : switch (file.lastByte()) {
                case -1 -> HEADER + "\n";
                case '\n' -> "";
                default -> "\n";
            };
            isAtLineStart = false;
            file.write(new Bytes(start + lines).toArray());
            isAtLineStart = true;
        } catch (IOException e) {
            // See the class comment.
        }
    }

    @Override
    public void close() {
        file.close();
    }
}
