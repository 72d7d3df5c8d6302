package dev.braid.cli.output;

import dev.braid.cli.os.ReaderGoneException;
import dev.braid.cli.process.Sink;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serialises writes to standard output and standard error, and shows a status line below them. If both are the same terminal, the status
 * line is erased before other output and drawn again after it. Safe for use by many threads.
 */
public final class Screen {

    private static final long LOCK_TIMEOUT_MILLIS = 200;
    private static final byte[] ERASE = "\r\033[K".getBytes(StandardCharsets.US_ASCII);

    /** Writes text that must stay together. */
    @FunctionalInterface
    public interface Block {

        void write(OutputStream out, OutputStream err) throws IOException;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final ScreenStream out;
    private final ScreenStream err;

    /** Whether anything was written to standard output; set by the writing thread. */
    private volatile boolean hasWritten;

    /** Cleared by any thread that finds the reader of standard output gone. */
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

    /** Writes a line to standard error. Begins a new line first if the terminal shows an unfinished one. May be called within a block. */
    public void printError(String line) {
        write((toOut, toErr) -> {
            boolean isAtLineStart = err.isAtLineStart && out.isAtLineStart;
            toErr.write(((isAtLineStart ? "" : "\n") + line + "\n").getBytes(StandardCharsets.UTF_8));
            out.isAtLineStart = true;
        });
    }

    /** Works like {@link #printError}, but does nothing while another thread writes. */
    public void printErrorIfIdle(String line) {
        if (lock.tryLock()) {
            try {
                printError(line);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Works like {@link #printError}, but waits only briefly for another writer, which may be blocked by its reader. */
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

    /** Records that standard output has no reader any more. */
    public void markReaderGone() {
        hasReader = false;
    }

    /**
     * Must be called before more output is collected for standard output.
     *
     * @throws OutputException if standard output has no reader any more
     */
    public void requireReader() {
        if (!hasReader) {
            throw OutputException.unwritable(new ReaderGoneException());
        }
    }

    /** Returns a sink that passes output on while standard output has a reader, and fails afterwards. */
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
     * Shows this status line from now on; an empty text removes it. Does nothing while another thread writes, which may wait for a slow reader,
     * except for an empty text.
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

    /** Standard output or standard error as seen by a block. */
    private final class ScreenStream extends OutputStream {

        private final OutputStream target;
        private final boolean isVisible;
        private boolean isAtLineStart = true;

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
                isAtLineStart = bytes[from + length - 1] == '\n'; // stays true for a stream that is not on the terminal of the status line
            }
            if (this == err) {
                writeError(bytes, from, length);
            } else {
                writeOutput(bytes, from, length);
            }
        }

        private void writeOutput(byte[] bytes, int from, int length) {
            try {
                hasWritten = true; // set before the write, because the reader may close the stream as soon as it has read the text
                target.write(bytes, from, length);
            } catch (IOException e) {
                throw OutputException.unwritable(e);
            }
        }

        /** Ignores failures: they cannot be reported without standard error. */
        private void writeError(byte[] bytes, int from, int length) {
            try {
                target.write(bytes, from, length);
            } catch (IOException e) {
                // no place to report this
            }
        }

        private void writeError(byte[] bytes) {
            writeError(bytes, 0, bytes.length);
        }
    }
}
