package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Decides how many tasks a thread of a crew claims at once, and lets threads steal from each other's batches.
 *
 * <p>A task is <em>reserved</em> if it has been claimed in a batch but has not started. Other threads may steal reserved tasks, so that a
 * blocked task does not delay the rest of its batch. The two subclasses differ in whether reserved tasks count toward the concurrency
 * limit.
 *
 * <p>Batches exist because threads that claim trivial tasks one by one spend most of their time exchanging cache lines. A thread claims up
 * to 1,024 short tasks, and a stealing thread takes half of a batch. The price is that tasks do not start in strict order. If a run reads
 * from an iterator or has observers, its threads claim one task at a time.
 */
abstract sealed class Claimer permits StrictClaimer, OptimisticClaimer {

    private static final VarHandle RESERVED;

    static {
        try {
            RESERVED = MethodHandles.lookup().findVarHandle(Claimer.class, "reserved", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    final Crew crew;

    /** A lower bound on the number of reserved tasks, or 0 if there are none. Updated atomically by threads that claim or steal tasks. */
    private volatile int reserved;

    Claimer(Crew crew) {
        this.crew = crew;
    }

    /**
     * Assigns tasks to a worker that has called {@link Worker#begin()}.
     *
     * @param wanted how many tasks the thread expects to complete soon
     */
    abstract Claim claim(Worker worker, int wanted);

    /** Called when the current thread has pulled a task from an iterator and will not start it immediately. */
    void onTasksHeld() {}

    /** Called when the crew has closed. */
    void stop() {}

    /**
     * Assigns the source's next task to the worker, or up to {@code maxTasks} tasks if the source supports batches. Never throws. Must not
     * block if {@code maxTasks} is greater than 1, because the tasks are reserved during the call and other threads wait for them.
     */
    final Claim claimFromSource(Worker worker, int maxTasks) {
        Work work = crew.work();
        work.closeSourceIfStopping();
        Claim claim = Claim.NONE;
        try {
            claim = crew.source().claim(worker, maxTasks);
        } catch (Throwable thrown) {
            work.onSourceThrew(worker, thrown);
        }
        if (claim != Claim.TASK) {
            work.onNoTask();
        }
        return claim;
    }

    final Host host() {
        return crew.host();
    }

    final int reserved() {
        return reserved;
    }

    final void reserve(int tasks) {
        if (tasks > 0) {
            RESERVED.getAndAdd(this, tasks);
        }
    }

    final void release(int tasks) {
        if (tasks > 0) {
            RESERVED.getAndAdd(this, -tasks);
        }
    }

    /**
     * Steals tasks from another worker, if any tasks are reserved. A worker may have reserved a batch that it has not yet claimed and
     * published. This method then waits for that worker, because claiming a new task in the meantime could exceed the concurrency limit.
     */
    final boolean steal(Worker thief) {
        for (long spin = 0; reserved > 0; ) {
            for (Worker victim = crew.roster().newest(); victim != null; victim = victim.next()) {
                if (thief.stealFrom(victim)) {
                    return true;
                }
            }
            spin = Spinner.backOff(spin);
        }
        return false;
    }
}
