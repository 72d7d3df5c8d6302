package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of an earlier run, after it has been moved out of a {@link ResultDirectory}. Only the files that Braid wrote are moved,
 * because the directory may also hold the user's own.
 *
 * @param isRecorded false if a file is newer than the checksums, so that another program may have written it
 */
record EarlierResults(Bytes directory, boolean isRecorded) {

    private static final Pattern JOB = Pattern.compile("[1-9]\\d{0,8}");
    private static final List<String> STREAMS = List.of("stdout", "stderr");
    private static final long UNRECORDED = 1;
    private static final long RECORDED = 2;

    /**
     * Moves the output in {@code DIR} to {@code DIR.1}, {@code DIR.2} and so on. Uses {@code DIR/.earlier.1} instead if {@code DIR} is the
     * working directory or a mount point, or if its parent is read-only. Returns empty if there is no output.
     */
    static Optional<EarlierResults> moveAside(Bytes results) throws IOException {
        List<String> jobs = jobsIn(results).filter(job -> outputsOf(results, job).findAny().isPresent()).toList();
        if (jobs.isEmpty()) {
            return Optional.empty();
        }
        Bytes path = FileIdentity.resolve(results);
        Optional<Bytes> sibling = path.equals(FileIdentity.resolve(Bytes.of("."))) ? Optional.empty() : tryCreateSibling(path);
        Bytes target = sibling.isPresent() ? sibling.get() : createUnused(child(path, ".earlier"));
        FdFile.copy(ResultDirectory.checksumsIn(results), ResultDirectory.checksumsIn(target));
        FileTime recorded = FileStatus.lastModified(ResultDirectory.checksumsIn(results));
        boolean isRecorded = true;
        for (String job : jobs) {
            Folder.createAll(child(target, job));
            for (String file : outputsOf(results, job).toList()) {
                isRecorded &= FileStatus.lastModified(child(results, file)).compareTo(recorded) <= 0;
                FdFile.move(child(results, file), child(target, file));
            }
            Folder.delete(child(results, job));
        }
        return Optional.of(new EarlierResults(target, isRecorded));
    }

    private static Stream<String> jobsIn(Bytes results) {
        return Folder.files(results).stream().filter(JOB.asMatchPredicate());
    }

    /** Returns the relative paths of a job's regular output files. */
    private static Stream<String> outputsOf(Bytes results, String job) {
        return STREAMS.stream().map(stream -> job + "/" + stream).filter(file -> FileStatus.isRegular(child(results, file)));
    }

    /** Creates a directory next to {@code results}, provided that files can be moved there. */
    private static Optional<Bytes> tryCreateSibling(Bytes results) {
        Optional<Bytes> sibling = Optional.empty();
        try {
            sibling = Optional.of(createUnused(results));
            Bytes probe = Folder.createTemporary(results, ".");
            try {
                FdFile.move(probe, sibling.get());
            } finally {
                Folder.delete(probe);
            }
            return sibling;
        } catch (IOException e) {
            sibling.ifPresent(Folder::delete);
            return Optional.empty();
        }
    }

    private static Bytes createUnused(Bytes prefix) throws IOException {
        for (int i = 1; ; i++) {
            var name = new Bytes(prefix.latin1() + "." + i);
            if (!FileStatus.exists(name)) {
                Folder.createPrivate(name);
                return name;
            }
        }
    }

    /** Deletes the output if each of its jobs has got at least as far in the run with the given checksums. Returns whether it did. */
    boolean deleteIfRepeatedIn(Bytes checksums) {
        var keys = new SparseArray();
        var count = new AtomicLong();
        ChecksumFile.read(checksums, line -> keys.set(count.incrementAndGet(), keyOf(line)));
        var repeated = new ChecksumIndex(keys);
        List<String> jobs = jobsIn(directory).toList();
        var states = new SparseArray();
        jobs.forEach(job -> states.set(Integer.parseInt(job), UNRECORDED));
        var hasOtherInput = new AtomicBoolean();
        ChecksumFile.read(ResultDirectory.checksumsIn(directory), line -> {
            if (states.get(line.number()) != 0) {
                states.set(line.number(), RECORDED);
                hasOtherInput.compareAndSet(false, !repeated.contains(keyOf(line)));
            }
        });
        if (!isRecorded || hasOtherInput.get() || states.descendingIndexes().anyMatch(job -> states.get(job) == UNRECORDED)) {
            return false;
        }
        for (String job : jobs) {
            STREAMS.forEach(stream -> FdFile.delete(child(directory, job + "/" + stream)));
            Folder.delete(child(directory, job));
        }
        FdFile.delete(ResultDirectory.checksumsIn(directory));
        Folder.delete(directory);
        return true;
    }

    private static long keyOf(ChecksumFile.Line line) {
        return line.isFinished() ? line.checksum() : -line.checksum();
    }

    private static Bytes child(Bytes parent, String name) {
        return new Bytes(parent.latin1() + "/" + name);
    }
}
