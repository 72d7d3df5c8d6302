package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.text.DurationText;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to a file descriptor that other processes may share. Unlike with {@code FileOutputStream}, a virtual thread releases its carrier
 * while it waits for a slow reader. Interrupts do not abort a write. Thread-safe, but concurrent writes may interleave.
 */
public final class FdOutput extends OutputStream {

    /**
     * How many bytes a writable pipe accepts without blocking. The descriptor cannot be made non-blocking, because its flags are shared
     * with other processes.
     */
    private static final int PIPE_BUF = 4096;

    /** The default capacity of a Linux pipe, in bytes. */
    private static final int PIPE_CAPACITY = 65_536;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

    private final int fd;

    /** How many bytes are written at a time. */
    private final int pieceBytes;

    /** How long to wait for a stalled reader; written by {@link #setStallTimeout}. */
    private volatile long stallTimeoutNanos = Long.MAX_VALUE;

    /** Set by the first write that times out. All later writes fail too, because otherwise the output would have a gap. */
    private volatile boolean hasGivenUp;

    public FdOutput(int fd) {
        this(fd, isSeekable(fd) ? Integer.MAX_VALUE : PIPE_BUF);
    }

    private FdOutput(int fd, int pieceBytes) {
        this.fd = fd;
        this.pieceBytes = pieceBytes;
    }

    /** Returns true for a file or {@code /dev/null}, which never wait for a reader. */
    private static boolean isSeekable(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).seekForward(fd, 0) >= 0;
        }
    }

    /** Returns a stream for the write end of a pipe, and makes the descriptor non-blocking. No other process may share it. */
    public static FdOutput ofOwnPipe(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).setNonBlocking(fd);
        }
        return new FdOutput(fd, PIPE_CAPACITY);
    }

    int fd() {
        return fd;
    }

    /** Makes writes fail once the reader has been stalled for {@code timeout}. */
    public void setStallTimeout(Duration timeout) {
        stallTimeoutNanos = timeout.toNanos();
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    /**
     * Writes all bytes.
     *
     * @throws ReaderGoneException if the reader has closed the pipe
     */
    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(Math.min(length, PIPE_CAPACITY));
            for (int done = 0; done < length; done += PIPE_CAPACITY) {
                int count = Math.min(PIPE_CAPACITY, length - done);
                MemorySegment.copy(bytes, from + done, buffer, JAVA_BYTE, 0, count);
                writeNative(buffer.asSlice(0, count));
            }
        }
    }

    /** Writes native memory to a stream, avoiding a copy if the stream is an {@code FdOutput}. */
    static void transfer(MemorySegment bytes, OutputStream out) throws IOException {
        if (out instanceof FdOutput descriptor) {
            descriptor.writeNative(bytes);
        } else {
            out.write(bytes.toArray(JAVA_BYTE));
        }
    }

    private void writeNative(MemorySegment bytes) throws IOException {
        boolean interrupted = Thread.interrupted();
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment pollfd = arena.allocate(8, 4);
            for (long done = 0; done < bytes.byteSize(); ) {
                interrupted |= awaitReady(libc, pollfd);
                done += writeSome(libc, bytes.asSlice(done), (int) Math.min(pieceBytes, bytes.byteSize() - done));
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int writeSome(Libc libc, MemorySegment buffer, int length) throws IOException {
        int written = libc.write(fd, buffer, length);
        if (written == -Libc.EPIPE) {
            throw new ReaderGoneException();
        }
        if (written < 0 && written != -Libc.EINTR && written != -Libc.EAGAIN) {
            throw new IOException(written == -Libc.EBADF ? "the stream is closed" : libc.describe(written));
        }
        return Math.max(written, 0);
    }

    /** Waits until the descriptor is writable. Returns whether the thread was interrupted meanwhile. */
    private boolean awaitReady(Libc libc, MemorySegment pollfd) throws IOException {
        boolean interrupted = false;
        long start = System.nanoTime();
        long pause = FIRST_PAUSE_NANOS;
        while (hasGivenUp || !libc.isWritable(fd, pollfd)) {
            if (hasGivenUp || System.nanoTime() - start > stallTimeoutNanos) {
                hasGivenUp = true;
                throw new IOException("the reader has been stalled for " + DurationText.format(Duration.ofNanos(stallTimeoutNanos)));
            }
            LockSupport.parkNanos(pause);
            interrupted |= Thread.interrupted();
            pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
        }
        return interrupted;
    }
}
