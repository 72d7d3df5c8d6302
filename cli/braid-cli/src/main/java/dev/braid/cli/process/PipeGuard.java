package dev.braid.cli.process;

import dev.braid.cli.os.FdInput;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Hides the end of a piped input if a stop signal caused it. Ctrl-C also kills the program that writes the input, often in the middle of a
 * line. A guarded stream then blocks as if that program had only paused, until the signal has cancelled the run. No parser sees the false
 * end, so none completes a partial line, record, batch or block.
 *
 * <p>Confined to one thread, but each guarded stream may be read by another.
 */
public final class PipeGuard implements AutoCloseable {

    private final SharedSignal signal;
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Sentinel sentinel;

    public PipeGuard(SharedSignal signal) {
        this.signal = signal;
    }

    /** Returns the stream to read instead of {@code in}. Only a regular file needs no guard, because some shells use sockets as pipes. */
    public InputStream guard(InputStream in) {
        if (!(in instanceof FdInput descriptor) || descriptor.isRegular()) {
            return in;
        }
        if (sentinel == null) {
            sentinel = new Sentinel();
        }
        return new GuardedStream(in, sentinel);
    }

    /** Kills the sentinel, and fails the reads that are blocked at a false end. Must be called after the run has finished. */
    @Override
    public void close() {
        closed.countDown();
        if (sentinel != null) {
            sentinel.close();
        }
    }

    private final class GuardedStream extends FilterInputStream {

        private final Sentinel group;

        GuardedStream(InputStream in, Sentinel group) {
            super(in);
            this.group = group;
        }

        @Override
        public int read() throws IOException {
            return checkEnd(in.read());
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return checkEnd(in.read(bytes, from, length));
        }

        private int checkEnd(int result) throws IOException {
            if (result >= 0 || !signal.hasCutInput(group::isSignaled)) {
                return result;
            }
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new InterruptedIOException("a signal cut it short");
        }
    }
}
