package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.task.TaskOutput;

/** Prints the outputs of tasks in one format. Safe for use by many threads. */
public interface Report {

    /** Returns the destination of the task's output. */
    TaskOutput open(Job job, int slot);

    /** Reports a line that will not be run. */
    void skipped(Job job);
}
