package dev.braid.cli.output;

import dev.braid.cli.process.Sink;

/** Prints the output of a process as it arrives. */
public interface LiveSink extends Sink, AutoCloseable {

    /** Ends the output. */
    void finish();

    /** Releases what was not printed. */
    @Override
    void close();
}
