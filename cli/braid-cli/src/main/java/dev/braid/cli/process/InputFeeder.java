package dev.braid.cli.process;

import dev.braid.cli.input.StandardInput;
import dev.braid.cli.os.FdOutput;
import dev.braid.cli.os.Libc;
import dev.braid.cli.os.ReaderGoneException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Feeds a process's standard input from a separate thread, until the input is exhausted or the process closes the pipe. */
final class InputFeeder implements AutoCloseable {

    private final FdOutput pipe;

    /** Set by the thread that closes the feeder. */
    private volatile boolean isClosed;

    /** The exception that occurred while reading the input, if any; set by the feeder's thread. */
    private volatile @Nullable IOException problem;

    /** @param pipe the write end of the pipe, which is closed after the last byte */
    InputFeeder(StandardInput input, int pipe) {
        this.pipe = FdOutput.ofOwnPipe(pipe);
        // The thread may outlive the job, so retain the input to keep its memory pages from being reused.
        StandardInput retained = input.retain();
        Thread.ofVirtual().name("braid-feed").start(() -> feed(retained, pipe));
    }

    private void feed(StandardInput input, int fd) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            try {
                input.writeTo(pipe);
            } catch (ReaderGoneException e) {
                // not an error: programs such as head stop reading early
            } catch (IOException e) {
                problem = isClosed ? null : e;
            } finally {
                libc.close(fd);
                input.release();
            }
        }
    }

    /** Throws if the input could not be read completely. */
    void throwIfProblem() throws IOException {
        IOException thrown = problem;
        if (thrown != null) {
            throw new IOException("its standard input could not be read: " + thrown.getMessage(), thrown);
        }
    }

    /** Stops the feeder's thread, even if a process that left the group keeps the pipe open without reading from it. */
    @Override
    public void close() {
        isClosed = true;
        pipe.setStallTimeout(Duration.ZERO);
    }
}
