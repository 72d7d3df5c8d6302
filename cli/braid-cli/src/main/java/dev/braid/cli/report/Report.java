package dev.braid.cli.report;

import dev.braid.cli.input.Line;
import dev.braid.cli.task.TaskOutput;

/** Prints the outputs of tasks in one format. Safe for use by many threads. */
public interface Report {

    /** Returns the destination of the task's output. */
    TaskOutput open(Line line, int slot);

    /** Reports a line that will not be run. */
    void skipped(Line line);
}
