package dev.braid.internal.crew;

/**
 * Claims tasks that may block. Reserved tasks count toward the concurrency limit, so there could be a thread for each of them. If the
 * limit leaves no room for a claim, the thread steals reserved tasks first. Batching therefore cannot deadlock interdependent tasks that
 * would finish if they were claimed one at a time, in order.
 *
 * <p>Work stealing alone is not enough: with a limit of 4, four threads could each wait for a task in their own batch, leaving no thread to
 * steal those tasks. Nor can a thread keep its share of the limit between batches, although that would save writes to shared cache lines.
 * If the thread's last task blocked, other threads would wait for capacity that nobody is using.
 */
final class StrictClaimer extends Claimer {

    StrictClaimer(Crew crew) {
        super(crew);
    }

    @Override
    Claim claim(Worker worker, int wanted) {
        int granted = reserveBatch(wanted);
        Claim claim = granted == 0 ? Claim.NOT_NOW : claimFromSource(worker, granted);
        if (claim != Claim.TASK) {
            release(granted - 1);
            if (steal(worker)) {
                return Claim.TASK;
            }
            claim = granted == 0 ? claimFromSource(worker, 1) : claim; // other threads have taken all the reserved tasks
        }
        if (claim == Claim.TASK) {
            release(granted - worker.claimed());
        }
        return claim;
    }

    /**
     * Returns how many tasks the thread may claim, and reserves all but one of them. Returns 0 if the thread must first steal tasks that
     * are already reserved.
     */
    private int reserveBatch(int wanted) {
        int room = crew.freeSlots() - reserved();
        // The batch may use all the free slots, because the next thread can steal half of the batch.
        int granted = Math.clamp(room + 1, 1, wanted);
        reserve(granted - 1);
        if (crew.freeSlots() >= reserved()) {
            return granted;
        }
        release(granted - 1);
        return reserved() > 0 ? 0 : 1;
    }
}
