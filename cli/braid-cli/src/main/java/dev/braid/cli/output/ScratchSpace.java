package dev.braid.cli.output;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Storage for output that is waiting to be printed. It consists of a memory budget and a temporary directory that is created on first use.
 * Thread-safe.
 */
public final class ScratchSpace implements AutoCloseable {

    private static final long MAX_MEMORY_BYTES = 16L << 20;

    private final Bytes parent;
    private final TmpfsGuard guard;
    private final AtomicLong freeMemory = new AtomicLong(MAX_MEMORY_BYTES);
    private final AtomicLong fileCount = new AtomicLong();
    private final Set<Bytes> files = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private @Nullable Bytes folder;
    private boolean isClosed;

    /** @param parent the directory in which to create the temporary directory */
    public ScratchSpace(Bytes parent) {
        this(parent, MemoryLimits.ofLinux());
    }

    ScratchSpace(Bytes parent, MemoryLimits limits) {
        this.parent = parent;
        this.guard = new TmpfsGuard(parent, limits);
    }

    /** Reserves memory. Returns false if not enough is left. */
    boolean reserveMemory(int bytes) {
        if (freeMemory.addAndGet(-bytes) >= 0) {
            return true;
        }
        freeMemory.addAndGet(bytes);
        return false;
    }

    /** Throws if writing this many bytes to a file could exceed the container's memory limit. */
    void requireFileSpace(long bytes) throws IOException {
        guard.beforeWrite(bytes);
    }

    /** Returns the name for a new file. */
    Bytes newFile() throws IOException {
        Bytes file = new Bytes(folder().latin1() + "/" + fileCount.incrementAndGet() + ".out");
        files.add(file);
        return file;
    }

    private synchronized Bytes folder() throws IOException {
        if (isClosed) {
            throw new IOException("the run has already finished");
        }
        if (folder == null) {
            folder = Folder.createTemporary(parent, "braid-run-");
        }
        return folder;
    }

    void delete(Bytes file) {
        FdFile.delete(file);
        files.remove(file);
    }

    /** Deletes the temporary directory and its files, ignoring failures. */
    @Override
    public synchronized void close() {
        isClosed = true;
        files.forEach(FdFile::delete);
        if (folder != null) {
            Folder.delete(folder);
        }
    }
}
