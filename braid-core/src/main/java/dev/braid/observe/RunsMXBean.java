package dev.braid.observe;

import java.util.List;
import java.util.Map;

/**
 * The management interface for the active runs in this JVM. It exposes {@link dev.braid.FanOut#running()} as open types, which any JMX
 * client can read.
 *
 * @see Diagnosis#register()
 */
public interface RunsMXBean {

    /** Returns the number of active runs. */
    int getRunCount();

    /** Returns the number of running tasks across all runs. Captures no stack traces, so it is cheap enough to poll every few seconds. */
    int getRunningTaskCount();

    /** Returns the active runs, oldest first, with the stack traces of their running tasks. */
    List<Run> getRuns();

    /** Returns the active runs as text that resembles a thread dump, or an empty string if there are none. */
    String dump();

    /**
     * Returns what tasks are {@linkplain dev.braid.RunInfo.TaskInfo#waitingFor() waiting for}, keyed by {@link Task#threadId()}. Tasks that
     * are not waiting have no entry. Costs as much as {@link #getRuns()}.
     */
    Map<Long, String> getWaitingFor();

    /**
     * An active run; see {@link dev.braid.RunInfo}.
     *
     * @param limit the concurrency limit, or -1 if unlimited
     * @param waiting the number of tasks that have not started, or -1 if unknown
     * @param cause the cancellation cause, or an empty string if the run was not cancelled
     * @param around the ID of the enclosing run, or -1 if this run is not nested
     * @param pull the stack trace of the thread that is blocked fetching the next task, or an empty list if there is none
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
