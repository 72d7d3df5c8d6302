package dev.braid.cli.task;

import dev.braid.cli.process.Sink;

/** Receives the output of one task and prints it when its turn comes. */
public interface TaskOutput extends FinishedOutput {

    Sink out();

    Sink err();

    /** Returns why the output cannot be stored, in which case the task must not run; empty if it can. */
    default String problem() {
        return "";
    }

    /** Marks the output as complete. */
    void finish();
}
