package dev.braid.internal.crew;

import dev.braid.internal.host.Watchdog;

/**
 * Starts tasks that are stuck behind blocked threads. Threads that compute claim many short tasks at once, more than may run, because they
 * begin them soon. If such a thread waits after all, other threads take over the rest of its tasks. But all of them may wait, perhaps for
 * tasks that were claimed and have not begun; or a thread waits in the iterator, and holds tasks that it pulled before. Then more threads
 * run than the limit says, until tasks begin again.
 *
 * <p>With limit n, tasks that are claimed one by one, in order, can rely on it that the first n that have not ended run. So the task that
 * comes first begins beyond the limit only if fewer than n run before it. That makes less than 2n tasks at once.
 */
final class StallWatchdog extends Watchdog {

    /** Long compared with the tasks of a batch. */
    private static final long PERIOD_NANOS = 1_000_000;

    /** Tasks that run this long without any end may be spinning until another task begins. */
    private static final int MAX_COMPUTING_PERIODS = 1_000;

    private static final long UNKNOWN = -1;

    private final Crew crew;

    /** How many threads run beyond the limit; written by the timer. */
    private volatile int lent;

    /** The sum of all epochs at the last check, which does not change while no task ends. */
    private long lastEpochs = UNKNOWN;

    /** How many checks in a row have found that no task has ended. */
    private int stalledPeriods;

    StallWatchdog(Crew crew) {
        super(crew.host());
        this.crew = crew;
    }

    /** The calling thread holds tasks that it does not begin at once. */
    void begin() {
        begin(PERIOD_NANOS);
    }

    /** Returns whether threads run beyond the limit, to begin the tasks that come first. */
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

    /** Backs off exponentially, and stops after some weeks, once no slot can be lent and still no task ends. */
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
        crew.ensureWorkers(); // for tasks that were pulled since the last thread left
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

    /** Returns how many more threads must run beyond the limit, so that the first task that has not begun does. */
    private int slotsToLend() {
        long first = firstHeldTask();
        int threads = crew.activeThreads() + crew.absentWorkers().count(); // a pausing thread also counts as claiming below
        int before = 0;
        int waiting = 0;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            WorkerSnapshot task = worker.snapshot();
            if (task != null && task.claims()) {
                threads -= hasUnclaimedTasks() ? 1 : 0; // it may be pulling for long
            } else if (task != null) {
                before += task.index() < first ? 1 : 0;
                waiting += task.thread().getState() == Thread.State.RUNNABLE ? 0 : 1;
            }
        }
        int limit = crew.settings().limit();
        boolean allWait = waiting >= threads || stalledPeriods > MAX_COMPUTING_PERIODS;
        return threads < limit || (before < limit && allWait) ? Math.max(0, 1 - crew.freeSlots()) : 0;
    }

    /** Returns the index of the first task that a thread holds and has not started. A snapshot. */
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
