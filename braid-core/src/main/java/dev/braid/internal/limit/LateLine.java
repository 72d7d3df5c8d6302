package dev.braid.internal.limit;

import dev.braid.internal.host.Host;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Requester#isLate late commands} that wait for a pool. They are served in arrival order when no other attempt can be, and
 * otherwise get a {@link #SHARE} of the pool's time. Guarded by its pool. Does not allocate.
 *
 * <p>The share is measured in time, because most late commands notice their cancellation and return at once. Any number of those can pass
 * between two other attempts, so their threads do not pile up. A share of the grants would let them pile up under a heavy overload, and
 * promoting them by age would give the whole pool to late commands that ignore their cancellation.
 */
final class LateLine {

    private static final double SHARE = 0.05;

    private final PermitPool pool;
    private final WaitLine line = new WaitLine();

    /** The clock of the latest late command; null until there has been one. */
    private @Nullable Host host;

    private long held;

    /** Whether {@link #credit} is being counted. That starts when an attempt overtakes a late command. */
    private boolean isContested;

    /** How much less than their share the late commands had used at {@link #countedAt}, in permits times nanoseconds. */
    private double credit;

    private long countedAt;

    LateLine(PermitPool pool) {
        this.pool = pool;
    }

    void add(QueueEntry entry) {
        count();
        host = entry.host();
        line.place(entry);
    }

    /** Returns the entry to serve next, given the first of the other attempts. */
    @Nullable QueueEntry firstOr(@Nullable QueueEntry other) {
        if (line.first() == null) {
            return other;
        }
        count();
        return other == null || credit > 0 ? line.first() : other;
    }

    /** Called when the entry that was to be served next has been granted its permits. */
    void onGranted(QueueEntry entry) {
        if (entry.isLate && !entry.returning && credit <= 0) {
            isContested = false; // nobody else wanted these permits, so they do not count
            credit = 0;
        } else if (!entry.isLate && !isContested && line.first() != null) {
            isContested = true;
            countedAt = entry.host().nanoTime();
        }
    }

    /** Records that a late command has started or, if {@code permits} is negative, finished. */
    void addHeld(int permits) {
        count();
        held += permits;
    }

    private void count() {
        if (isContested && host != null) {
            long now = host.nanoTime();
            credit += (SHARE * pool.total() - held) * Math.max(0, now - countedAt);
            countedAt = now;
            if (line.first() == null && credit >= 0) { // an unused share is not saved up
                isContested = false;
                credit = 0;
            }
        }
    }
}
