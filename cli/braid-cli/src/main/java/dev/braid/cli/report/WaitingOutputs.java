package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.os.Folder;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.output.OutputException;
import dev.braid.cli.output.Screen;
import dev.braid.cli.task.FinishedOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores the output of jobs that have been logged but not yet printed, so that a resumed run can print it if this process is killed. The
 * files are in a directory next to the job log. For example, {@code 57.out} holds the text that job 57 will print on stdout, and
 * {@code 57.err} holds its text for stderr. Thread-safe.
 */
public final class WaitingOutputs implements AutoCloseable {

    private static final Pattern FILE = Pattern.compile("(\\d{1,9})\\.(?:out|err)");

    private final Bytes directory;
    private final Screen screen;

    /** Set by the thread that creates the directory. */
    private volatile boolean hasDirectory;

    /** The numbers of the jobs whose output an earlier run left unprinted. */
    private final BitSet left = new BitSet();

    /** @param log the name of the job log */
    public WaitingOutputs(Bytes log, Screen screen) {
        this.directory = JobFiles.waiting(log).directory();
        this.screen = screen;
        for (String file : Folder.files(directory)) {
            Matcher name = FILE.matcher(file);
            if (name.matches()) {
                left.set(Integer.parseInt(name.group(1)));
            }
        }
    }

    /** Returns whether an earlier run left any output unprinted. */
    public boolean hasLeftovers() {
        return !left.isEmpty();
    }

    /** Deletes the output left by an earlier run, except for the selected jobs. Must be called before anything is stored. */
    public void retain(IntPredicate jobs) {
        for (int number : left.stream().filter(jobs.negate()).toArray()) {
            FdFile.delete(file(number, "out"));
            FdFile.delete(file(number, "err"));
            left.clear(number);
        }
    }

    /** Returns the output that an earlier run left unprinted for the given job, if any. */
    public Optional<FinishedOutput> leftBy(long number) {
        if (number > Integer.MAX_VALUE || !left.get((int) number)) {
            return Optional.empty();
        }
        return Optional.of(stored((int) number));
    }

    /** Prints the output that an earlier run left for lines that are no longer in the input. All other jobs must have been printed. */
    public void printRest() {
        left.stream().mapToObj(this::stored).forEach(output -> {
            output.printOutput(screen);
            output.printErrorOutput(screen);
        });
    }

    private StoredOutput stored(int number) {
        return new StoredOutput(number, FdFile.exists(file(number, "out")), FdFile.exists(file(number, "err")));
    }

    /** Moves a job's output into files, and returns the updated result. On failure, returns empty and leaves the original intact. */
    public Optional<JobResult> store(JobResult result) {
        long number = result.job().number();
        var out = new StoredStream(file(number, "out"));
        var err = new StoredStream(file(number, "err"));
        try (out; err) {
            Screen files = screen.redirectedTo(out, err);
            result.output().printOutput(result, files);
            result.output().printErrorOutput(result, files);
        } catch (OutputException e) {
            out.hasFailed = true;
        }
        if (out.hasFailed || err.hasFailed) {
            FdFile.delete(out.name);
            FdFile.delete(err.name);
            return Optional.empty();
        }
        result.output().close();
        return Optional.of(result.withOutput(new StoredOutput(number, out.file != null, err.file != null)));
    }

    private void createDirectory() throws IOException {
        if (!hasDirectory) {
            Folder.createPrivate(directory);
            hasDirectory = true;
        }
    }

    private Bytes file(long number, String suffix) {
        return new Bytes(directory.latin1() + "/" + number + "." + suffix);
    }

    /** Deletes the directory if all output has been printed. */
    @Override
    public void close() {
        Folder.delete(directory);
    }

    /** An output stream that creates its file on the first write. */
    private final class StoredStream extends OutputStream {

        private final Bytes name;
        private @Nullable FdFile file;
        private boolean hasFailed;

        StoredStream(Bytes name) {
            this.name = name;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                if (file == null) {
                    createDirectory();
                    file = FdFile.replace(name);
                }
                file.write(bytes, from, length);
            } catch (IOException e) {
                hasFailed = true;
                throw e;
            }
        }

        @Override
        public void close() {
            if (file != null) {
                file.close();
            }
        }
    }

    /** A job's output, stored in files that are deleted once they have been printed. */
    private final class StoredOutput implements FinishedOutput {

        private final long number;
        private final boolean hasOut;
        private final boolean hasErr;

        StoredOutput(long number, boolean hasOut, boolean hasErr) {
            this.number = number;
            this.hasOut = hasOut;
            this.hasErr = hasErr;
        }

        @Override
        public boolean hasPendingOutput() {
            return hasOut;
        }

        @Override
        public void printOutput(JobResult result, Screen target) {
            printOutput(target);
        }

        void printOutput(Screen target) {
            if (hasOut) {
                target.write((out, err) -> copy(file(number, "out"), out));
            }
        }

        @Override
        public void printErrorOutput(JobResult result, Screen target) {
            printErrorOutput(target);
        }

        void printErrorOutput(Screen target) {
            if (hasErr) {
                target.write((out, err) -> copy(file(number, "err"), err));
                FdFile.delete(file(number, "err"));
            }
            if (hasOut) {
                FdFile.delete(file(number, "out"));
            }
        }

        private static void copy(Bytes file, OutputStream to) throws IOException {
            try (InputStream in = FdInput.open(file)) {
                in.transferTo(to);
            }
        }

        @Override
        public boolean isStored() {
            return true;
        }

        /** Leaves any unprinted files in place, so that a resumed run can print them. */
        @Override
        public void close() {}
    }
}
