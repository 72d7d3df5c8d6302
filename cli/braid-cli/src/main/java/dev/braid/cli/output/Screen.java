package dev.braid.cli.output;

import dev.braid.cli.os.ReaderGoneException;
import dev.braid.cli.process.Sink;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes writes to standard output and standard error, and shows a status line below the output. The status line is erased before other
 * output is written to its terminal, and redrawn afterward. Thread-safe.
 */
public final class Screen {

    private static final long LOCK_TIMEOUT_MILLIS = 200;
    private static final byte[] ERASE = "\r\033[K".getBytes(StandardCharsets.US_ASCII);

    /** Writes text that must not be interleaved with other output. */
    @FunctionalInterface
    public interface Block {

        void write(OutputStream out, OutputStream err) throws IOException;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final ScreenStream out;
    private final ScreenStream err;

    /** Whether anything was written to standard output; set by the writing thread. */
    private volatile boolean hasWritten;

    /** Cleared by any thread that detects that the output pipe was closed. */
    private volatile boolean hasReader = true;

    // Guarded by lock.
    private String status = "";
    private boolean isDrawn;

    /** @param outIsTerminal whether standard output appears on the same terminal as the status line */
    public Screen(OutputStream out, boolean outIsTerminal, OutputStream err) {
        this.out = new ScreenStream(out, outIsTerminal);
        this.err = new ScreenStream(err, true);
    }

    /** Returns a screen that writes the same text to other streams, without a status line. */
    public Screen redirectedTo(OutputStream otherOut, OutputStream otherErr) {
        return new Screen(otherOut, out.isVisible, otherErr);
    }

    /**
     * Writes a block without interleaving.
     *
     * @throws OutputException if standard output cannot be written
     */
    public void write(Block block) {
        lock.lock();
        try {
            block.write(out, err);
            draw();
        } catch (IOException e) {
            throw OutputException.unreadable(e);
        } finally {
            lock.unlock();
        }
    }

    /** Writes a line to standard error, after terminating any partial line on the terminal. May be called from within a block. */
    public void printError(String line) {
        write((toOut, toErr) -> {
            boolean isAtLineStart = err.isAtLineStart && out.isAtLineStart;
            toErr.write(((isAtLineStart ? "" : "\n") + line + "\n").getBytes(StandardCharsets.UTF_8));
            out.isAtLineStart = true;
        });
    }

    /** Like {@link #printError}, but drops the message if another thread is writing. */
    public void printErrorIfIdle(String line) {
        if (lock.tryLock()) {
            try {
                printError(line);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Like {@link #printError}, but bypasses the lock after a short wait, because its holder may be blocked by a stalled reader. */
    public void printErrorNow(String line) {
        try {
            if (lock.tryLock(LOCK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    printError(line);
                } finally {
                    lock.unlock();
                }
            } else {
                err.writeError((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Records that the reader has closed the output pipe. */
    public void markReaderGone() {
        hasReader = false;
    }

    /**
     * Checks that standard output still has a reader. Must be called before buffering more output for it.
     *
     * @throws OutputException if the reader has closed the output pipe
     */
    public void requireReader() {
        if (!hasReader) {
            throw OutputException.unwritable(new ReaderGoneException());
        }
    }

    /** Returns a sink that forwards to {@code sink}, but throws once the reader has closed the output pipe. */
    public Sink requiringReader(Sink sink) {
        return (bytes, length) -> {
            requireReader();
            sink.accept(bytes, length);
        };
    }

    /** Returns whether anything was written to standard output. */
    public boolean hasWritten() {
        return hasWritten;
    }

    /**
     * Sets the status line, or removes it if {@code line} is empty. An update is skipped if another thread is writing, because that thread
     * may be blocked by a slow reader. A removal always waits for its turn.
     */
    public void setStatus(String line) {
        if (line.isEmpty()) {
            lock.lock();
        } else if (!lock.tryLock()) {
            return;
        }
        try {
            if (!line.equals(status) || !isDrawn) {
                status = line;
                erase();
                draw();
            }
        } finally {
            lock.unlock();
        }
    }

    private void draw() {
        if (!status.isEmpty() && !isDrawn && out.isAtLineStart && err.isAtLineStart) {
            err.writeError(status.getBytes(StandardCharsets.UTF_8));
            isDrawn = true;
        }
    }

    private void erase() {
        if (isDrawn) {
            err.writeError(ERASE);
            isDrawn = false;
        }
    }

    /** Wraps standard output or standard error, and erases the status line before writing to the terminal. */
    private final class ScreenStream extends OutputStream {

        private final OutputStream target;
        private final boolean isVisible;
        private boolean isAtLineStart = true;
        private boolean isTorn;

        ScreenStream(OutputStream target, boolean isVisible) {
            this.target = target;
            this.isVisible = isVisible;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (length == 0) {
                return;
            }
            if (isVisible) {
                erase();
                // If a stream does not share the status line's terminal, this flag always stays true.
                isAtLineStart = bytes[from + length - 1] == '\n';
            }
            if (this == err) {
                writeError(bytes, from, length);
            } else {
                writeOutput(bytes, from, length);
            }
        }

        private void writeOutput(byte[] bytes, int from, int length) {
            try {
                // Set the flag first, because the reader may close the stream as soon as it has read the text.
                hasWritten = true;
                writeTarget(bytes, from, length);
            } catch (IOException e) {
                throw OutputException.unwritable(e);
            }
        }

        /** Writes to standard error, ignoring failures. */
        private void writeError(byte[] bytes, int from, int length) {
            try {
                writeTarget(bytes, from, length);
            } catch (IOException e) {
                // there is nowhere else to report the failure
            }
        }

        private void writeError(byte[] bytes) {
            writeError(bytes, 0, bytes.length);
        }

        /** Starts a new line after a failed write, so that a briefly full disk cannot merge two JSON lines or job log entries. */
        private void writeTarget(byte[] bytes, int from, int length) throws IOException {
            try {
                if (isTorn) {
                    target.write('\n');
                    isTorn = false;
                }
                target.write(bytes, from, length);
            } catch (IOException e) {
                isTorn = true;
                throw e;
            }
        }
    }
}
