package dev.braid.cli.process;

import dev.braid.cli.input.StandardInput;
import dev.braid.cli.os.FdOutput;
import dev.braid.cli.os.Libc;
import dev.braid.cli.os.ReaderGoneException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Writes the standard input of a process into a pipe, on a thread of its own, as far as the process reads it. */
final class InputFeeder implements AutoCloseable {

    private final FdOutput pipe;

    /** Set by the thread that closes the feeder. */
    private volatile boolean isClosed;

    /** Why the input could not be read; set by the feeder's thread. */
    private volatile @Nullable IOException problem;

    /** @param pipe the writing end of the pipe, which is closed after the last byte */
    InputFeeder(StandardInput input, int pipe) {
        this.pipe = FdOutput.ofOwnPipe(pipe);
        StandardInput retained = input.retain(); // the thread may outlive the job, and must not write pages that have been reused
        Thread.ofVirtual().name("braid-feed").start(() -> feed(retained, pipe));
    }

    private void feed(StandardInput input, int fd) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            try {
                input.writeTo(pipe);
            } catch (ReaderGoneException e) {
                // the process needs no more, like head
            } catch (IOException e) {
                problem = isClosed ? null : e;
            } finally {
                libc.close(fd);
                input.release();
            }
        }
    }

    /** Throws the reason if the input could not be read to its end. */
    void throwIfProblem() throws IOException {
        IOException thrown = problem;
        if (thrown != null) {
            throw new IOException("its standard input could not be read: " + thrown.getMessage(), thrown);
        }
    }

    /** Ends the thread, also if a process that has left the group still holds the pipe and reads nothing. */
    @Override
    public void close() {
        isClosed = true;
        pipe.setStallTimeout(Duration.ZERO);
    }
}
