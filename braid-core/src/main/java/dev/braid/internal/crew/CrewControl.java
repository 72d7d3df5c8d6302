package dev.braid.internal.crew;

import dev.braid.internal.host.Host;

/** A crew, as code beside its tasks uses it. */
public interface CrewControl {

    /** Starts threads for the tasks that can be claimed, as far as the limit allows. Does not block. */
    void ensureWorkers();

    /** Returns whether there is a task that a thread could start now. */
    boolean hasTask();

    /** Returns how many threads may be active. */
    int limit();

    /** Returns whether as many threads are active as the limit allows. */
    boolean isAtLimit();

    /** Lets another thread run tasks in place of one that is held up by something other than a task. Does not block. */
    void lendSlot();

    /** Ends {@link #lendSlot}: the thread that was held up continues. If another has its slot, it leaves before its next task. */
    void takeBackSlot();

    /** Returns the host on which the crew runs. */
    Host host();
}
