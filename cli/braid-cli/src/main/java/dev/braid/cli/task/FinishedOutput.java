package dev.braid.cli.task;

import dev.braid.cli.output.Screen;

/** The output of a finished job. */
public interface FinishedOutput extends AutoCloseable {

    /** Returns whether text is waiting to be printed on standard output. */
    boolean hasPendingOutput();

    /** Prints the job's pending standard output. */
    void printOutput(JobResult result, Screen screen);

    /** Prints the job's standard error, and an error message if the job failed. Must be called after {@link #printOutput}. */
    void printErrorOutput(JobResult result, Screen screen);

    /** Returns whether the output is stored in files that outlive this process. If so, the job is logged before it is printed. */
    default boolean isStored() {
        return false;
    }

    /** Releases the memory and the temporary files of the output. */
    @Override
    void close();
}
