package dev.braid.internal.crew;

import dev.braid.internal.host.Watchdog;

/**
 * Starts tasks that are stuck behind blocked threads. CPU-bound threads claim many short tasks at once, more than may run concurrently,
 * because they expect to start those tasks soon. If such a thread blocks after all, other threads steal its remaining tasks. But all
 * threads may block, perhaps waiting for tasks that are claimed but not started. A thread may also block in the iterator while holding
 * tasks that it pulled earlier. The watchdog then lets threads exceed the concurrency limit until tasks start again.
 *
 * <p>With a concurrency limit of n, claiming tasks one at a time, in order, guarantees that the first n unfinished tasks run. The earliest
 * unstarted task therefore starts beyond the limit only if fewer than n earlier tasks are running. As a result, fewer than 2n tasks run at
 * once.
 */
final class StallWatchdog extends Watchdog {

    /** The interval between checks, which is long compared with the short tasks in a batch. */
    private static final long PERIOD_NANOS = 1_000_000;

    /**
     * If no task finishes for this many periods, even runnable tasks count as blocked, because they may be spinning until another task
     * starts.
     */
    private static final int MAX_COMPUTING_PERIODS = 1_000;

    private static final long UNKNOWN = -1;

    private final Crew crew;

    /** How many threads run beyond the limit; written by the timer. */
    private volatile int lent;

    /** The sum of all epochs at the last check. The sum changes only when a task finishes. */
    private long lastEpochs = UNKNOWN;

    /** How many checks in a row have found that no task has finished. */
    private int stalledPeriods;

    StallWatchdog(Crew crew) {
        super(crew.host());
        this.crew = crew;
    }

    /** Called when the current thread holds tasks that it will not start immediately. */
    void begin() {
        begin(PERIOD_NANOS);
    }

    /** Returns whether extra threads are currently allowed beyond the concurrency limit, so that the earliest tasks can start. */
    boolean isLending() {
        return lent > 0;
    }

    @Override
    protected long check() {
        if (crew.claimer().reserved() == 0 && !hasUnclaimedTasks()) {
            lastEpochs = UNKNOWN;
            lend(0);
            return IDLE;
        }
        lend(isStalled() ? lent + slotsToLend() : 0);
        return nextPause();
    }

    /**
     * Returns the delay until the next check. Once a stall has lasted so long that lending slots cannot help, the checks back off
     * exponentially. They stop after a few weeks.
     */
    private long nextPause() {
        int futile = Math.max(0, stalledPeriods - 2 * MAX_COMPUTING_PERIODS);
        return futile < Integer.SIZE ? PERIOD_NANOS << futile : IDLE;
    }

    @Override
    protected void onFailed(Throwable thrown) {
        crew.work().onThreadFailed(thrown);
    }

    private void lend(int slots) {
        if (slots != lent) {
            int more = slots - lent;
            lent = slots;
            crew.lendSlots(more);
        }
        crew.ensureWorkers(); // tasks may have been pulled since the last thread left
    }

    private boolean isStalled() {
        long epochs = 0;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            epochs += worker.epoch();
        }
        stalledPeriods = epochs == lastEpochs ? stalledPeriods + 1 : 0;
        lastEpochs = epochs;
        return stalledPeriods > 0;
    }

    /** Returns how many more threads must run beyond the limit for the earliest unstarted task to start. */
    private int slotsToLend() {
        long first = firstHeldTask();
        // A paused thread can look like a claiming thread, and the loop below may subtract claiming threads from the count. Add the paused
        // threads to compensate.
        int threads = crew.activeThreads() + crew.pausedWorkers().count();
        int before = 0;
        int waiting = 0;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            WorkerSnapshot task = worker.snapshot();
            if (task != null && task.claims()) {
                threads -= hasUnclaimedTasks() ? 1 : 0; // a claiming thread may be blocked in the iterator for a long time
            } else if (task != null) {
                before += task.index() < first ? 1 : 0;
                waiting += task.thread().getState() == Thread.State.RUNNABLE ? 0 : 1;
            }
        }
        int limit = crew.settings().limit();
        boolean allWait = waiting >= threads || stalledPeriods > MAX_COMPUTING_PERIODS;
        return threads < limit || (before < limit && allWait) ? Math.max(0, 1 - crew.freeSlots()) : 0;
    }

    /** Returns the index of the first task that a thread holds but has not started. The result is a snapshot. */
    private long firstHeldTask() {
        long first = hasUnclaimedTasks() ? crew.source().claimed() : Long.MAX_VALUE;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            first = Math.min(first, worker.firstRemaining());
        }
        return first;
    }

    private boolean hasUnclaimedTasks() {
        return crew.source() instanceof IteratorSource iterator && iterator.hasUnclaimedTasks();
    }
}
