package dev.braid.internal.crew;

/**
 * Claims CPU-bound tasks. A thread takes as many as it expects to complete soon, even if the concurrency limit would not let that many run
 * at once. If tasks block after all, the {@link StallWatchdog} gets the reserved ones started.
 */
final class OptimisticClaimer extends Claimer {

    /** How often a thread with short tasks pauses for more before it leaves. Pausing is cheaper than starting another thread. */
    private static final int MAX_PAUSES = 4;

    private final StallWatchdog watchdog;

    OptimisticClaimer(Crew crew) {
        super(crew);
        this.watchdog = new StallWatchdog(crew);
    }

    @Override
    Claim claim(Worker worker, int wanted) {
        if (watchdog.isLending() && takeOverFirst(worker)) {
            return Claim.TASK;
        }
        for (int pauses = 0; ; pauses++) {
            // With a batch, a thread that runs beyond the limit would not leave after one task.
            Claim claim = crew.work().claim(worker, watchdog.isLending() ? 1 : wanted);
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

    /** Takes over the reserved tasks that come first, because their thread is blocked. */
    private boolean takeOverFirst(Worker worker) {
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
