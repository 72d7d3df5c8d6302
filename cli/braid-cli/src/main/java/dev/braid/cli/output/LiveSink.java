package dev.braid.cli.output;

import dev.braid.cli.process.Sink;

/** Prints the output of a process as it arrives. */
public interface LiveSink extends Sink, AutoCloseable {

    /** Prints any remaining output after the process has exited. */
    void finish();

    /** Discards any output that was not printed. */
    @Override
    void close();
}
