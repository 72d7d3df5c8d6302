package dev.braid.cli.task;

import dev.braid.cli.output.Screen;

/** The output of a task that has ended. */
public interface FinishedOutput extends AutoCloseable {

    /** Returns whether text is waiting to be printed on standard output. */
    boolean hasPendingOutput();

    /** Prints the waiting text for standard output. */
    void printOutput(TaskResult result, Screen screen);

    /** Prints the text for standard error and a message about a failure. Must be called after {@link #printOutput}. */
    void printErrorOutput(TaskResult result, Screen screen);

    /** Returns whether the output outlives this process. Its line is then logged before it is printed. */
    default boolean isStored() {
        return false;
    }

    /** Releases the memory and the temporary files of the output. */
    @Override
    void close();
}
