package dev.braid.cli.process;

/**
 * Decides when a pipe is read on a timer instead of after each write. Programs such as {@code md5sum} flush every line, and waking two
 * threads per line costs more CPU time than the program's own work. Not thread-safe.
 *
 * <p>A burst of small reads starts the timer, and finding the pipe empty stops it. If the pipe is at least half full, the timer also stops,
 * and its next interval is halved. A fast writer is therefore delayed by at most twice the initial interval in total.
 */
final class ReadPacer {

    private static final long INITIAL_INTERVAL_NANOS = 16_000_000;
    private static final long MIN_INTERVAL_NANOS = 500_000;
    private static final int BURST_READS = 16;
    private static final int SMALL_READ_BYTES = 1_024;
    private static final int HALF_PIPE_BYTES = 32_768;

    private long intervalNanos = INITIAL_INTERVAL_NANOS;
    private boolean isTimed;

    // Statistics for the current sampling period.
    private long startNanos;
    private long bytes;
    private int reads;

    ReadPacer(long nowNanos) {
        this.startNanos = nowNanos;
    }

    boolean isTimed() {
        return isTimed;
    }

    long intervalNanos() {
        return intervalNanos;
    }

    void onRead(int count) {
        bytes += count;
        reads++;
    }

    /** Must be called after the pipe has been drained. Returns whether {@link #isTimed} has changed. */
    boolean update(long nowNanos) {
        boolean wasTimed = isTimed;
        if (wasTimed) {
            isTimed = bytes > 0 && bytes < HALF_PIPE_BYTES;
            intervalNanos /= bytes < HALF_PIPE_BYTES ? 1 : 2;
        } else if (reads >= BURST_READS) {
            isTimed = intervalNanos >= MIN_INTERVAL_NANOS
                    && bytes / reads < SMALL_READ_BYTES
                    && (nowNanos - startNanos) / reads < intervalNanos / 4;
        } else {
            return false;
        }
        startNanos = nowNanos;
        bytes = 0;
        reads = 0;
        return isTimed != wasTimed;
    }
}
