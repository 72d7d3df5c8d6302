package dev.braid.cli.report;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FileIdentity;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives a run exclusive access to a job log and the unprinted output stored with it. The lock is held on a file descriptor that no child
 * process inherits, so the kernel releases it when this process dies.
 */
public final class JobLogLock implements AutoCloseable {

    /** Tries to lock a file, like {@link FdFile#tryLock}. */
    interface Locker {

        boolean tryLock(FdFile file) throws IOException;
    }

    private final FdFile file;

    /** The path of the log file, if it was created just to be locked and has not been used yet. */
    private Optional<Bytes> created;

    private JobLogLock(FdFile file, Optional<Bytes> created) {
        this.file = file;
        this.created = created;
    }

    /**
     * Locks a regular file without changing it, and creates it if necessary. Warns if the file system does not support locking.
     *
     * @throws IOException if the file cannot be written, or another run holds the lock
     */
    public static JobLogLock acquire(Bytes name, Consumer<String> warn) throws IOException {
        return acquire(name, FdFile::tryLock, warn);
    }

    static JobLogLock acquire(Bytes name, Locker locker, Consumer<String> warn) throws IOException {
        Optional<Bytes> created = FdFile.exists(name) ? Optional.empty() : Optional.of(FileIdentity.resolve(name));
        FdFile file = FdFile.appendPrivate(name);
        boolean isFree = true;
        try {
            isFree = locker.tryLock(file) && file.hasName(name); // the previous holder may have deleted the file meanwhile
        } catch (IOException e) {
            warn.accept("--joblog " + name + ": cannot be locked (" + e.getMessage() + "); make sure that no other run uses it");
        }
        if (!isFree) {
            file.close();
            throw new IOException("another run is using this job log; wait until it has finished, or use another file");
        }
        return new JobLogLock(file, created);
    }

    /** Returns the locked file for writing. After this call, {@link #close} no longer deletes the file. */
    public FdFile use() {
        created = Optional.empty();
        return file;
    }

    /** Releases the lock, and deletes a file that was created for a run that never started. */
    @Override
    public void close() {
        created.filter(name -> !FileStatus.hasContent(name)).ifPresent(FdFile::delete);
        file.close();
    }
}
