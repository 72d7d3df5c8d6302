package dev.braid.cli.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.cli.input.InputGuard;
import dev.braid.cli.input.TruncatedInputException;
import dev.braid.cli.os.FdInput;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hides whatever is read from a pipe after a stop signal. Ctrl-C also reaches the producer, which often dies in the middle of a line, or
 * prints a message that completes the line. A guarded stream then blocks as if the producer had only paused, until the signal has cancelled
 * the run. No parser sees the false end or hands that text on, so none completes a partial line, record, batch or block. Thread-safe.
 *
 * <p>An input that ends inside a record gets three more checks. A service manager signals processes one by one, so the signal may still be
 * on its way. {@code SIGQUIT} kills most producers, although it does not stop braid. And a producer that dies alone has written only whole
 * buffers, so its output ends at a multiple of their size.
 */
public final class PipeGuard implements AutoCloseable {

    /** What the guarded streams consist of. */
    public enum Records {
        /** Lines, which rarely lack their final newline or NUL. */
        LINES,
        /** Blocks, or values with another delimiter. A complete input often ends without one, and a tar archive at a buffer boundary. */
        OTHER
    }

    /** The output buffers of common programs and languages are multiples of this size. */
    private static final int BUFFER_BYTES = 4096;

    /** Set by the launcher, because the JVM replaces the inherited disposition. The producer has presumably inherited it too. */
    private static final String IGNORES_QUIT = "braid.ignoresQuit";

    /**
     * Reads that take this long in total have blocked. Calling {@code poll} would be exact, but Linux then wakes the pipe's reader on every
     * write, which slows down a producer that flushes each line by about 7%.
     */
    private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Records records;
    private final SharedSignal signal;
    private final LongSupplier nanoTime;
    private final CountDownLatch closed = new CountDownLatch(1);

    @GuardedBy("this")
    private @Nullable Sentinel sentinel;

    /** Whether a sentinel that has since been replaced received {@code SIGQUIT}. */
    @GuardedBy("this")
    private boolean hadQuit;

    public PipeGuard(Records records, SharedSignal signal, LongSupplier nanoTime) {
        this.records = records;
        this.signal = signal;
        this.nanoTime = nanoTime;
    }

    /** Returns the stream to read instead of {@code in}. Only a regular file needs no guard, because some shells use sockets as pipes. */
    public synchronized InputStream guard(InputStream in) {
        if (!(in instanceof FdInput descriptor) || descriptor.isRegular()) {
            return in;
        }
        if (sentinel == null) {
            sentinel = new Sentinel();
        }
        return new GuardedStream(in);
    }

    /** Blocks until the run has finished, and then throws, if a stop signal was sent before this call. */
    private void requireNoStop() throws InterruptedIOException {
        Sentinel asked = sentinel();
        boolean isSignaled = asked.isSignaled();
        if (signal.hasCutInput(() -> isSignaled)) {
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new InterruptedIOException("a signal cut it short");
        }
        if (isSignaled) {
            replace(asked);
        }
    }

    private synchronized Sentinel sentinel() {
        return Objects.requireNonNull(sentinel);
    }

    /** Replaces a sentinel after a false alarm. Its signal stays pending, so it would delay every read and hide a real signal. */
    private synchronized void replace(Sentinel alarmed) {
        if (alarmed.equals(sentinel) && closed.getCount() > 0) {
            sentinel = new Sentinel();
            hadQuit |= alarmed.hasQuit();
            alarmed.close();
        }
    }

    private synchronized boolean hasQuit() {
        return (hadQuit || sentinel().hasQuit()) && !Boolean.getBoolean(IGNORES_QUIT);
    }

    /** Kills the sentinel, and fails the reads that are blocked after a signal. Must be called after the run has finished. */
    @Override
    public synchronized void close() {
        closed.countDown();
        if (sentinel != null) {
            sentinel.close();
        }
    }

    /** Confined to the thread that reads it. */
    private final class GuardedStream extends FilterInputStream implements InputGuard {

        private long byteCount;
        private long readNanos;
        private long lastReadNanos;

        /** One read can yield thousands of small blocks, and asking the sentinel for each would slow down a resumed run. */
        private boolean isConfirmed;

        GuardedStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            long start = nanoTime.getAsLong();
            int value = afterRead(start, in.read());
            byteCount += value < 0 ? 0 : 1;
            return value;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            long start = nanoTime.getAsLong();
            int count = afterRead(start, in.read(bytes, from, length));
            byteCount += Math.max(0, count);
            return count;
        }

        private int afterRead(long start, int result) throws IOException {
            lastReadNanos = nanoTime.getAsLong() - start;
            readNanos += lastReadNanos;
            isConfirmed = false;
            if (result < 0) {
                confirmReads();
            }
            return result;
        }

        @Override
        public void confirmReads() throws IOException {
            if (!isConfirmed) {
                requireNoStop();
                isConfirmed = true;
            }
        }

        @Override
        public void confirmLastRecord() throws IOException {
            confirmEnd(readNanos); // if no read has blocked, the input was complete before it was read
            if (records == Records.LINES && byteCount % BUFFER_BYTES == 0) {
                throw TruncatedInputException.atBufferBoundary(byteCount);
            }
        }

        @Override
        public void confirmPlausibleLastRecord() throws IOException {
            confirmEnd(lastReadNanos); // a producer that is killed between two lines is usually idle, so the last read has blocked
        }

        private void confirmEnd(long blockedNanos) throws IOException {
            if (blockedNanos >= BLOCKED_NANOS) {
                signal.awaitLateSignal();
                requireNoStop();
            }
            if (hasQuit()) {
                throw TruncatedInputException.afterQuit();
            }
        }
    }
}
