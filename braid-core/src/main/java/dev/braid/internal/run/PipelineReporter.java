package dev.braid.internal.run;

import dev.braid.internal.context.DeadlineProgress;
import dev.braid.internal.host.Host;
import java.util.function.Supplier;

/**
 * Describes the progress of a whole pipeline in messages. A pipeline's run has a single task, so the default description would always be "0
 * of 1 tasks done".
 */
public interface PipelineReporter {

    /** Returns text such as {@code 10 elements read and 9 results delivered}. */
    String describeCounts();

    /** Returns how many elements the finished parallel stages have dropped. Counts only elements whose source cannot be read again. */
    long dropped();

    /** Records the current state of the pipeline, just before the pipeline is cancelled by its deadline. Runs no user code. */
    DeadlineProgress reportAtDeadline(RunProgress run, Supplier<String> deadline, Host host);
}
