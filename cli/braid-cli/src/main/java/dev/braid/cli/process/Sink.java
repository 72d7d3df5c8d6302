package dev.braid.cli.process;

import java.io.IOException;

/** Receives the output of a process in chunks. Called by one thread at a time. */
@FunctionalInterface
public interface Sink {

    /**
     * Accepts the first {@code length} bytes of an array that the caller reuses. May block; the process then blocks when its pipe is full.
     */
    void accept(byte[] bytes, int length) throws IOException;
}
