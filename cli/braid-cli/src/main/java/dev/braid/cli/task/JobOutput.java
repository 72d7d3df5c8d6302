package dev.braid.cli.task;

import dev.braid.cli.process.Sink;
import java.io.IOException;

/** Receives the output of one job for printing. */
public interface JobOutput extends FinishedOutput {

    Sink out();

    Sink err();

    /** Returns the reason why the job must not run, or an empty string if it may run. */
    default String problem() {
        return "";
    }

    /** Throws if the output cannot be stored, in which case the job must not run. */
    default void requireStorage() throws IOException {}

    /** Marks the output as complete. */
    void finish();
}
