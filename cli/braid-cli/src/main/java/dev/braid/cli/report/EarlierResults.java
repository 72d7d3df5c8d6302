package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of an earlier run, after it has been moved out of a {@link ResultDirectory}. Only the files that Braid wrote are moved, because
 * the directory may also hold the user's own.
 */
record EarlierResults(Bytes directory) {

    private static final Pattern JOB = Pattern.compile("[1-9]\\d{0,8}");
    private static final List<String> STREAMS = List.of("stdout", "stderr");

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
        for (String job : jobs) {
            Folder.createAll(child(target, job));
            for (String file : outputsOf(results, job).toList()) {
                FdFile.move(child(results, file), child(target, file));
            }
            Folder.delete(child(results, job));
        }
        return Optional.of(new EarlierResults(target));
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

    /** Deletes the output if all of it is for inputs that are listed in the given checksum file. Returns whether it was deleted. */
    boolean deleteIfRepeatedIn(Bytes checksums) {
        var inputs = new SparseArray();
        var count = new AtomicLong();
        ChecksumFile.read(checksums, line -> inputs.set(count.incrementAndGet(), line.checksum()));
        var repeated = new ChecksumIndex(inputs);
        var recordedJobs = new SparseArray();
        var hasOtherInput = new AtomicBoolean();
        ChecksumFile.read(ResultDirectory.checksumsIn(directory), line -> {
            recordedJobs.set(line.number(), 1);
            hasOtherInput.compareAndSet(false, !repeated.contains(line.checksum()));
        });
        List<String> jobs = jobsIn(directory).toList();
        if (hasOtherInput.get() || jobs.stream().anyMatch(job -> recordedJobs.get(Integer.parseInt(job)) == 0)) {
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

    private static Bytes child(Bytes parent, String name) {
        return new Bytes(parent.latin1() + "/" + name);
    }
}
