package dev.braid.cli.output;

import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.text.Bytes;
import java.io.IOException;

/**
 * Rejects writes to a memory-backed directory when the container is almost out of memory. A full disk makes a write fail, but in this case
 * the kernel would kill the process without a message. Thread-safe.
 */
final class TmpfsGuard {

    private static final long CHECK_INTERVAL_BYTES = 4L << 20;
    private static final long RESERVE_BYTES = 16L << 20;

    private final Bytes directory;
    private final MemoryLimits limits;

    /** Guarded by this. */
    private long bytesUntilCheck = CHECK_INTERVAL_BYTES;

    TmpfsGuard(Bytes directory, MemoryLimits limits) {
        this.directory = directory;
        this.limits = limits;
    }

    synchronized void beforeWrite(long bytes) throws IOException {
        bytesUntilCheck -= bytes;
        if (bytesUntilCheck > 0) {
            return;
        }
        long available = limits.isMemoryBacked(directory) ? limits.availableInContainer() : Long.MAX_VALUE;
        if (available < RESERVE_BYTES) {
            throw new IOException("files in " + directory + " count toward the container's memory limit, which is almost reached;"
                    + " set TMPDIR or --tmpdir to a directory on a disk, or use --line-buffer");
        }
        bytesUntilCheck = available == Long.MAX_VALUE ? Long.MAX_VALUE : CHECK_INTERVAL_BYTES;
    }
}
