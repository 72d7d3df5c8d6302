package dev.braid.internal.crew;

import dev.braid.internal.host.Host;

/** The operations of a crew that are available to code outside its tasks, such as a fan-in. */
public interface CrewControl {

    /** Starts threads for the tasks that can be claimed, up to the concurrency limit. Does not block. */
    void ensureWorkers();

    /** Returns whether there is a task that a thread could start now. */
    boolean hasTask();

    /** Returns how many threads may be active. */
    int limit();

    /** Returns whether the number of active threads has reached the concurrency limit. */
    boolean isAtLimit();

    /** Lets an extra thread run tasks in place of a thread that is blocked outside a task. Does not block. */
    void lendSlot();

    /**
     * Reverses {@link #lendSlot} when the blocked thread resumes. If the crew is then over its limit, a thread leaves instead of claiming
     * its next task.
     */
    void takeBackSlot();

    /** Returns the host on which the crew runs. */
    Host host();
}
