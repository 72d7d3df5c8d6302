package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.task.JobOutput;

/** Prints job output in a particular format. Thread-safe. */
public interface Report {

    /** Returns the destination for a job's output. */
    JobOutput open(Job job, int slot);

    /** With ordered output, reports that all jobs before this position have been printed. Its job may not have started yet. */
    default void onOldest(long position) {}

    /** Reports a job that will not be run. */
    void skipped(Job job);
}
