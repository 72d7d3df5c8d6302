package dev.braid.internal.limit;

import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.text.Durations;
import java.util.Objects;

/**
 * A sliding window log. Each token is replenished one period after it was charged, so no window of that length contains more tokens than
 * the capacity.
 *
 * <p>To bound the log's size, successive small charges share an entry, which has the timestamp of the latest charge. The tokens of the
 * earlier charges are thus replenished late rather than early, and at most {@code permits / MAX_ENTRIES} tokens are late at a time.
 *
 * <p>Tokens that do not fit into the window become a debt. As entries expire, the debt takes their place in the log, so it counts toward
 * the next period.
 *
 * <p>After the limit is lowered, the log may hold more tokens than the limit. This <em>surplus</em> expires on schedule, and nothing takes
 * its place. Treating it as a debt would count tokens twice that were within the limit when they were used.
 */
public final class SlidingWindowLog implements RateAlgorithm {

    static final int MAX_ENTRIES = 10_000;

    private final long period;

    /** The current limit; written under the limiter's lock, and read without it for estimates, messages and metrics. */
    private volatile int permits;

    /** Oldest first. */
    private final IntrusiveList<Entry> log = new IntrusiveList<>();

    /** The sum of the entries' tokens. It is at least {@link #permits} while there is a debt. */
    private long logged;

    private long debt;

    private static final class Entry extends IntrusiveList.Node<Entry> {

        private long chargedAt;

        /** 0 once the entry has left the log. */
        private int tokens;
    }

    /** One charge: the part that went into {@link #entry}, and the excess that became a debt. */
    private final class LoggedCharge implements Charge {

        private final Entry entry;
        private long inEntry;
        private long excess;

        LoggedCharge(Entry entry, long inEntry, long excess) {
            this.entry = entry;
            this.inEntry = inEntry;
            this.excess = excess;
        }

        @Override
        public void refund(long now, long amount) {
            expire(now);
            if (entry.tokens > 0) { // otherwise the tokens have already been replenished
                long ofExcess = Math.min(amount, excess);
                long ofEntry = Math.min(amount - ofExcess, inEntry);
                excess -= ofExcess;
                inEntry -= ofEntry;
                debt = Math.max(0, debt - ofExcess);
                subtract(entry, (int) ofEntry);
                logDebt(now);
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
    }

    @Override
    public RateAlgorithm withBurst(int tokens) {
        throw new UnsupportedOperationException("Rate.burst(" + tokens + "): a sliding window of " + permits
                + " already allows a burst of that size; use burst only with Rate.of");
    }

    @Override
    public SlidingWindowLog unusedCopy() {
        return new SlidingWindowLog(permits, period);
    }

    @Override
    public TokenBucket newBucket() {
        return new TokenBucket(permits, period, permits);
    }

    @Override
    public int permits() {
        return permits;
    }

    @Override
    public void resize(long now, int newPermits) {
        expire(now);
        permits = newPermits;
        logDebt(now);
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
        long surplus = Math.max(0, logged - permits);
        long wholePeriods = (missing - surplus - 1) / permits;
        Entry entry = Objects.requireNonNull(log.first());
        for (long rest = missing - wholePeriods * permits - entry.tokens; rest > 0; rest -= entry.tokens) {
            entry = Objects.requireNonNull(log.next(entry));
        }
        return Math.min(wholePeriods + 1, Durations.MAX_NANOS / period) * period - (now - entry.chargedAt);
    }

    @Override
    public Charge charge(long now, long tokens) {
        expire(now);
        debt += tokens;
        int fitting = logDebt(now);
        return new LoggedCharge(Objects.requireNonNull(log.last()), fitting, tokens - fitting);
    }

    @Override
    public long mark(long now) {
        return now;
    }

    @Override
    public long outstanding(long now, long mark, long tokens) {
        return now - mark < period ? tokens : 0;
    }

    @Override
    public void postpone(long supposed, long now, long tokens) {
        if (now - supposed < period) {
            moveEntries(supposed, now);
        } else {
            charge(now, Math.min(tokens, permits)); // the tokens were replenished before the attempt started, so charge again
        }
    }

    @Override
    public void reset(long now) {
        debt = 0;
        for (Entry entry = log.first(); entry != null; entry = log.first()) {
            subtract(entry, entry.tokens);
        }
    }

    private void expire(long now) {
        moveEntries(now + 1, now); // in case the clock was set back
        expireDownTo(permits, now); // a surplus must not be carried into the skipped periods
        skipPeriodsOfDebt(now);
        expireDownTo(0, now);
        logDebt(now); // in case an earlier call ran out of memory while allocating an entry
    }

    /** Replaces expired entries with debt, if there is any, for as long as the log holds more than {@code tokens}. */
    private void expireDownTo(int tokens, long now) {
        for (Entry oldest = log.first(); oldest != null && logged > tokens && now - oldest.chargedAt >= period; oldest = log.first()) {
            subtract(oldest, oldest.tokens);
            logDebt(oldest.chargedAt + period);
        }
    }

    /** Moves as much of the debt as will fit into the log, and returns the number of tokens moved. */
    private int logDebt(long at) {
        int fitting = (int) Math.min(debt, Math.max(0, permits - logged));
        if (fitting > 0) {
            Entry entry = log.last();
            if (entry == null || (long) entry.tokens * MAX_ENTRIES >= permits) {
                entry = new Entry();
                log.add(entry);
            }
            entry.chargedAt = at;
            entry.tokens += fitting;
            logged += fitting;
            debt -= fitting;
        }
        return fitting;
    }

    private void subtract(Entry entry, int tokens) {
        entry.tokens -= tokens;
        logged -= tokens;
        if (entry.tokens == 0) {
            log.remove(entry);
        }
    }

    /**
     * Fast-forwards over elapsed periods that were spent entirely on repaying the debt, so that the running time does not depend on the
     * size of the debt.
     */
    private void skipPeriodsOfDebt(long now) {
        Entry last = log.last();
        long periods = debt < permits || last == null ? 0 : Math.min(debt / permits, (now - last.chargedAt) / period);
        debt -= periods * permits;
        for (Entry entry = log.first(); entry != null && periods > 0; entry = log.next(entry)) {
            entry.chargedAt += periods * period;
        }
    }

    /**
     * Changes all timestamps at or after {@code first} to {@code now}. This keeps the entries in order, and never makes a charge appear
     * older than it is.
     */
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
