package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.output.JobFiles;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The {@code --results} directory, which holds the output of one run and of the runs that resume it. Any other run first moves the earlier
 * output aside. A hidden {@link ChecksumFile} records which inputs the output belongs to. Thread-safe.
 */
public final class ResultDirectory implements AutoCloseable {

    private final Bytes directory;
    private final JobFiles files;
    private final ChecksumFile checksums;

    /** Whether the directory holds no output of another run. This field and the next are written by the thread that takes jobs. */
    private volatile boolean isOwn;

    private volatile Optional<EarlierResults> moved = Optional.empty();

    private ResultDirectory(Bytes directory, ChecksumFile checksums, EarlierRun earlier) {
        this.directory = directory;
        this.files = JobFiles.results(directory);
        this.checksums = checksums;
        this.isOwn = earlier.hasEntries() && belongsTo(earlier);
    }

    /**
     * Locks the directory, and creates it if necessary.
     *
     * @param earlier the run that this run resumes
     * @throws IOException if the directory cannot be used; the message says why
     */
    public static ResultDirectory open(Bytes directory, EarlierRun earlier) throws IOException {
        try {
            Folder.createAll(directory);
        } catch (IOException e) {
            throw new IOException("cannot create the directory: " + e.getMessage(), e);
        }
        ChecksumFile checksums;
        try {
            checksums = ChecksumFile.open(checksumsIn(directory), FdFile::append);
        } catch (IOException e) {
            throw new IOException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
        if (!checksums.tryLock()) {
            checksums.close();
            throw new IOException("another run is using " + directory + "; wait until it has finished, or use another directory");
        }
        return new ResultDirectory(directory, checksums, earlier);
    }

    static Bytes checksumsIn(Bytes directory) {
        return ChecksumFile.nameFor(new Bytes(directory.latin1() + "/"));
    }

    /** Returns false if the directory has checksums, but none for an entry of the job log. */
    private boolean belongsTo(EarlierRun earlier) {
        var hasAny = new AtomicBoolean();
        var hasLogged = new AtomicBoolean();
        ChecksumFile.read(checksums.name(), line -> {
            hasAny.set(true);
            hasLogged.compareAndSet(false, earlier.hasEntry(line));
        });
        return hasLogged.get() || !hasAny.get();
    }

    Bytes directoryOf(Job job) {
        return new Bytes(directory.latin1() + "/" + job.number());
    }

    /** Returns whether one of the job's inputs is a file that this run replaces or has moved. */
    public boolean replacesInputOf(Job job) {
        return job.arguments().stream().anyMatch(moved.isPresent() ? files::isMatchedBy : files::isNamedBy);
    }

    /** Moves the output of another run aside, if that has not happened yet. Must be called by one thread at a time. */
    public void takeOver() throws IOException {
        if (!isOwn) {
            moved = EarlierResults.moveAside(directory);
            checksums.clear();
            isOwn = true;
        }
    }

    /** Records that the directory holds output for these inputs, which is complete unless the job is unfinished. */
    public void record(long number, String startTime, long... inputs) {
        if (isOwn) {
            checksums.append(number, startTime, inputs);
        }
    }

    /** Deletes the earlier output if this run has repeated all of its inputs. Otherwise, returns the directory that now holds it. */
    public Optional<Bytes> settle() {
        return moved.filter(results -> !results.deleteIfRepeatedIn(checksums.name())).map(EarlierResults::directory);
    }

    @Override
    public void close() {
        if (isOwn) {
            checksums.touch(); // a cancelled job's output must not look as if another program had written it
        }
        checksums.close();
    }
}
