package dev.braid.observe;

import java.util.List;
import java.util.Map;

/**
 * The runs in progress in this JVM, for JMX: {@link dev.braid.FanOut#running()} in types that any client can read.
 *
 * @see Diagnosis#register()
 */
public interface RunsMXBean {

    /** Returns the number of runs in progress. */
    int getRunCount();

    /** Returns the number of their running tasks. Takes no stacks, so it may be polled every few seconds. */
    int getRunningTaskCount();

    /** Returns the runs, oldest first, with the stacks of their running tasks. */
    List<Run> getRuns();

    /** Returns the same as text, like a thread dump; empty if no run is in progress. */
    String dump();

    /**
     * Returns what tasks are {@linkplain dev.braid.RunInfo.TaskInfo#waitingFor() waiting for}, keyed by {@link Task#threadId()}. Tasks that
     * are not waiting have no entry. Costs as much as {@link #getRuns()}.
     */
    default Map<Long, String> getWaitingFor() {
        return Map.of();
    }

    /**
     * A run in progress; see {@link dev.braid.RunInfo}.
     *
     * @param limit -1 if unlimited
     * @param waiting -1 if unknown
     * @param cause empty if the run was not cancelled
     * @param around -1 if the run is not in a task of another one
     * @param pull the stack of the thread that is taking the next task, if that blocks; empty otherwise
     */
    record Run(
            long id,
            String name,
            String form,
            int limit,
            long ageMillis,
            long succeeded,
            long failed,
            long cancelled,
            long waiting,
            String cause,
            long around,
            List<Task> tasks,
            List<String> pull) {}

    /** A running task; see {@link dev.braid.RunInfo.TaskInfo}. */
    record Task(long index, String name, long ageMillis, boolean cancelled, long threadId, List<String> stack) {}
}
