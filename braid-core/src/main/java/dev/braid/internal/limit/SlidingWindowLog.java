package dev.braid.internal.limit;

import dev.braid.internal.context.Durations;
import dev.braid.internal.host.IntrusiveList;
import java.util.Objects;

/**
 * A used token comes back one period after it was charged, so no period, wherever it starts, has more tokens than the capacity.
 *
 * <p>To bound the log, successive small charges share an entry, which has the time of the last one. Their tokens come back too late rather
 * than too early, and never more than {@code permits / MAX_ENTRIES} of them at a time.
 *
 * <p>Tokens that do not fit into the window are a debt. It takes the place of entries as they expire, and so counts in the next period.
 */
public final class SlidingWindowLog implements RateAlgorithm {

    static final int MAX_ENTRIES = 10_000;

    private final int permits;
    private final long period;
    private final int minTokensPerEntry;

    /** Oldest first. */
    private final IntrusiveList<Entry> log = new IntrusiveList<>();

    /** The sum of the entries' tokens. It equals {@link #permits} while there is a debt. */
    private long logged;

    private long debt;

    private final class Entry extends IntrusiveList.Node<Entry> implements Charge {

        private long chargedAt;

        /** 0 once the entry has left the log. */
        private int tokens;

        @Override
        public void refund(long now, long amount) {
            expire(now);
            if (tokens > 0) { // otherwise they have come back already
                long ofDebt = Math.min(amount, debt);
                debt -= ofDebt;
                subtract((int) Math.min(amount - ofDebt, tokens));
            }
        }

        private void subtract(int amount) {
            tokens -= amount;
            logged -= amount;
            if (tokens == 0) {
                log.remove(this);
            }
        }
    }

    /**
     * Creates an empty log.
     *
     * @param permits how many tokens may be used in any period
     * @param period in nanoseconds
     */
    public SlidingWindowLog(int permits, long period) {
        this.permits = permits;
        this.period = period;
        this.minTokensPerEntry = Math.ceilDiv(permits, MAX_ENTRIES);
    }

    @Override
    public RateAlgorithm withBurst(int tokens) {
        throw new UnsupportedOperationException("Rate.burst(" + tokens + "): a sliding window of " + permits
                + " lets as many attempts begin at once; use burst with Rate.of");
    }

    @Override
    public TokenBucket newBucket() {
        return new TokenBucket(permits, period, permits);
    }

    @Override
    public int capacity() {
        return permits;
    }

    @Override
    public double nanosPerToken() {
        return (double) period / permits;
    }

    @Override
    public long nanosUntil(long now, long tokens) {
        expire(now);
        long missing = logged + debt + tokens - permits;
        if (missing <= 0) {
            return 0;
        }
        long wholePeriods = (missing - 1) / permits;
        Entry entry = Objects.requireNonNull(log.first());
        for (long rest = missing - wholePeriods * permits - entry.tokens; rest > 0; rest -= entry.tokens) {
            entry = Objects.requireNonNull(log.next(entry));
        }
        return Math.min(wholePeriods + 1, Durations.MAX_NANOS / period) * period - (now - entry.chargedAt);
    }

    @Override
    public Charge charge(long now, long tokens) {
        expire(now);
        int fitting = (int) Math.min(tokens, permits - logged);
        Entry entry = log.last();
        if (entry == null || (fitting > 0 && entry.tokens >= minTokensPerEntry)) {
            entry = new Entry();
            log.add(entry);
        }
        if (fitting > 0) {
            entry.chargedAt = now;
            entry.tokens += fitting;
            logged += fitting;
        }
        debt += tokens - fitting;
        return entry;
    }

    @Override
    public void postpone(long supposed, long now, long tokens) {
        if (now - supposed < period) {
            moveEntries(supposed, now);
        } else {
            charge(now, Math.min(tokens, permits)); // they have come back too early
        }
    }

    @Override
    public void reset(long now) {
        debt = 0;
        for (Entry entry = log.first(); entry != null; entry = log.first()) {
            entry.subtract(entry.tokens);
        }
    }

    private void expire(long now) {
        moveEntries(now + 1, now); // if the clock has gone back
        skipPeriodsOfDebt(now);
        for (Entry oldest = log.first(); oldest != null && now - oldest.chargedAt >= period; oldest = log.first()) {
            int repaid = (int) Math.min(debt, oldest.tokens);
            debt -= repaid;
            oldest.subtract(oldest.tokens - repaid);
            if (log.remove(oldest)) {
                oldest.chargedAt += period;
                log.add(oldest);
            }
        }
    }

    /** Skips the whole periods that the debt has filled, so that a huge debt takes no more steps than a small one. */
    private void skipPeriodsOfDebt(long now) {
        long periods = debt < permits ? 0 : Math.min(debt / permits, (now - Objects.requireNonNull(log.last()).chargedAt) / period);
        debt -= periods * permits;
        for (Entry entry = log.first(); entry != null && periods > 0; entry = log.next(entry)) {
            entry.chargedAt += periods * period;
        }
    }

    /** Sets all times from {@code first} on to {@code now}, so that they stay in order and none is earlier than it really was. */
    private void moveEntries(long first, long now) {
        for (Entry entry = log.last(); entry != null && entry.chargedAt - first >= 0; entry = log.previous(entry)) {
            entry.chargedAt = now;
        }
    }

    @Override
    public String toString() {
        return permits + " within any " + Durations.text(period);
    }
}
