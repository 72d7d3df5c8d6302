package dev.braid.internal.crew;

import dev.braid.internal.host.Spinner;

/**
 * Claims CPU-bound tasks. A thread takes as many tasks as it expects to complete soon, even if the concurrency limit would not let that
 * many run at once. If tasks block after all, the {@link StallWatchdog} ensures that the reserved tasks start.
 *
 * <p>CPU-bound threads also pull elements in groups. They do not do so from an iterator, a channel or a publisher, because a pulled element
 * that never reaches a task would be lost.
 */
final class OptimisticClaimer extends Claimer {

    /** How many times a thread with short tasks waits for more tasks before it leaves. Pausing is cheaper than starting another thread. */
    private static final int MAX_PAUSES = 4;

    private final StallWatchdog watchdog;

    OptimisticClaimer(Crew crew) {
        super(crew);
        this.watchdog = new StallWatchdog(crew);
    }

    @Override
    Claim claim(Worker worker, int wanted) {
        for (int pauses = 0; ; pauses++) {
            if (watchdog.isLending() || crew.activeThreads() > crew.settings().limit()) {
                return claimFirst(worker);
            }
            Claim claim = claimFromSource(worker, wanted);
            if (claim == Claim.TASK) {
                if (worker.claimed() > 1) {
                    reserve(worker.claimed() - 1);
                    watchdog.begin();
                }
                return claim;
            }
            if (steal(worker)) {
                return Claim.TASK;
            }
            if (claim == Claim.NONE || pauses == MAX_PAUSES || wanted == 1) {
                return claim;
            }
            crew.pausedWorkers().pause();
        }
    }

    /**
     * Claims the earliest unstarted task. Used while more threads are running than the limit allows. Claiming a later task could block yet
     * another thread, and so exceed the bound that the {@link StallWatchdog} guarantees. The method therefore retries if it loses a race
     * for the task.
     */
    private Claim claimFirst(Worker worker) {
        for (long spin = 0; reserved() > 0; ) {
            if (takeOverFirst(worker)) {
                return Claim.TASK;
            }
            spin = Spinner.backOff(spin);
        }
        return claimFromSource(worker, 1); // claim a single task, so that the thread can leave right after running it
    }

    /**
     * Takes over the earliest batch. Synchronized because a batch is invisible while it moves between workers, so a second thread could
     * mistake a later batch for the earliest.
     */
    private synchronized boolean takeOverFirst(Worker worker) {
        Worker first = worker;
        for (Worker next = crew.roster().newest(); next != null; next = next.next()) {
            first = next.firstRemaining() < first.firstRemaining() ? next : first;
        }
        return worker.takeOver(first);
    }

    @Override
    void onTasksHeld() {
        watchdog.begin();
    }

    @Override
    void stop() {
        watchdog.stop();
    }
}
