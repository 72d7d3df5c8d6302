package dev.braid.internal.run;

import dev.braid.internal.context.DeadlineProgress;
import dev.braid.internal.context.UnstartedElements;
import dev.braid.internal.host.Host;
import java.util.List;
import java.util.function.Supplier;

/**
 * Describes the progress of a whole pipeline in messages. A pipeline's run has a single task, so the default description would always be "0
 * of 1 tasks done".
 */
public interface PipelineReporter {

    PipelineDrain drain();

    /** Called by a thread that waits for the pipeline's run, each time before it parks. Must not throw. */
    void beforeJoinerParks();

    /** Returns text such as {@code 10 elements read and 9 results delivered}. */
    String describeCounts();

    /** Removes and returns the elements that the finished parallel stages never started, if their source cannot be read again. */
    List<Object> takeUnstarted();

    /** Returns the elements that calls in the tasks of the finished parallel stages never started. */
    List<UnstartedElements> unstartedOfNestedCalls();

    /** Returns how many more elements were waiting for permits or a token, but could not be kept. */
    long dropped();

    /** Records the current state of the pipeline, just before the pipeline is cancelled by its deadline. Runs no user code. */
    DeadlineProgress reportAtDeadline(RunProgress run, Supplier<String> deadline, Host host);
}
