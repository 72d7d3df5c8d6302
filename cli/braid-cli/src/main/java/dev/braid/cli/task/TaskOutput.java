package dev.braid.cli.task;

import dev.braid.cli.process.Sink;
import java.io.IOException;

/** Receives the output of one task and prints it when its turn comes. */
public interface TaskOutput extends FinishedOutput {

    Sink out();

    Sink err();

    /** Returns why the line is rejected, in which case the task must not run; empty if it is not. */
    default String problem() {
        return "";
    }

    /** Throws if the output cannot be stored, in which case the task must not run. */
    default void requireStorage() throws IOException {}

    /** Marks the output as complete. */
    void finish();
}
