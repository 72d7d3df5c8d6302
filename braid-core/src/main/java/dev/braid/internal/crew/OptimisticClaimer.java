package dev.braid.internal.crew;

import dev.braid.internal.host.Spinner;

/**
 * Claims CPU-bound tasks. A thread takes as many as it expects to complete soon, even if the concurrency limit would not let that many run
 * at once. If tasks block after all, the {@link StallWatchdog} gets the reserved ones started.
 *
 * <p>CPU-bound threads also pull elements in groups, except from an iterator, a channel or a publisher, where an element that never reaches
 * a task would be lost.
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
            Claim claim = crew.work().claim(worker, wanted);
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
            crew.absentWorkers().pause();
        }
    }

    /**
     * Claims the first task that has not started, while more threads run than the limit allows. Any later task could block one more thread,
     * and then more would run than the {@link StallWatchdog} guarantees. So if another thread was faster, this one retries.
     */
    private Claim claimFirst(Worker worker) {
        for (long spin = 0; reserved() > 0; ) {
            if (takeOverFirst(worker)) {
                return Claim.TASK;
            }
            spin = Spinner.backOff(spin);
        }
        return crew.work().claim(worker, 1); // with a batch, the thread would not leave after one task
    }

    /** Synchronized, because a batch is invisible while it changes hands, and a second thread would mistake a later one for the first. */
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
