package dev.braid.internal.limit;

import dev.braid.internal.text.Durations;
import java.math.BigInteger;

/** A token bucket that replenishes tokens one at a time, at even intervals. This is the generic cell rate algorithm (ITU-T I.371). */
public final class TokenBucket implements RateAlgorithm, RateAlgorithm.Charge {

    private final long period;
    private final int initialPermits;
    private final int initialBurst;

    // The current limit; written under the limiter's lock, and read without it for estimates, messages and metrics.
    private volatile int permits;
    private volatile int burst;

    /**
     * The number of tokens that have not been replenished. This number exceeds the burst size if there is a debt. Stored as a count,
     * because the time to replenish all the tokens could overflow a long.
     */
    private long used;

    /** The total number of tokens charged so far. May overflow. */
    private long charged;

    /** The time at which the next token will be replenished. If the bucket is full, this is the time of the last replenishment. */
    private long returnAt;

    /**
     * The fractional part of {@link #returnAt}, in units of 1/{@code permits} ns. It ensures that three intervals of a third of a second
     * add up to exactly one second.
     */
    private long remainder;

    /**
     * Creates a full bucket.
     *
     * @param permits how many tokens are replenished in each period
     * @param period in nanoseconds
     * @param burst the capacity
     */
    public TokenBucket(int permits, long period, int burst) {
        this.period = period;
        this.initialPermits = permits;
        this.initialBurst = burst;
        this.permits = permits;
        this.burst = burst;
    }

    @Override
    public TokenBucket withBurst(int tokens) {
        return new TokenBucket(permits, period, tokens);
    }

    @Override
    public TokenBucket unusedCopy() {
        var copy = new TokenBucket(initialPermits, period, initialBurst);
        copy.permits = permits;
        copy.burst = burst;
        return copy;
    }

    @Override
    public TokenBucket newBucket() {
        return withBurst(burst);
    }

    @Override
    public int permits() {
        return permits;
    }

    /**
     * Below the initial rate, the burst shrinks in proportion. A burst that matches a service's quota would otherwise exceed the lower
     * quota after every idle period. The burst never grows beyond its initial size, which may be all that the service accepts at once.
     */
    @Override
    public void resize(long now, int newPermits) {
        resize(now, newPermits, Math.clamp((long) initialBurst * newPermits / initialPermits, 1, initialBurst));
    }

    /** Keeps the tokens that are available, as far as they fit, and the fraction of the next token that has accumulated. */
    void resize(long now, int newPermits, int newBurst) {
        refill(now);
        // In units of 1/period tokens. The conversion is exact, so that frequent changes neither gain nor lose tokens.
        long missing = returnAt - now < 0 ? 0 : (returnAt - now) * permits + remainder;
        returnAt = now + missing / newPermits;
        remainder = missing % newPermits;
        permits = newPermits;
        if (newBurst > burst) {
            charge(now, newBurst - burst); // the added capacity starts empty
        } else if (newBurst < burst) {
            refund(now, burst - newBurst); // the empty capacity is removed first
        }
        burst = newBurst;
    }

    @Override
    public int capacity() {
        return burst;
    }

    @Override
    public double nanosPerToken() {
        return (double) period / permits;
    }

    @Override
    public long nanosUntil(long now, long tokens) {
        refill(now);
        long missing = used + tokens - burst;
        return missing <= 0 ? 0 : Math.min(returnAt - now + nanosOfIntervals(missing - 1), Durations.MAX_NANOS);
    }

    @Override
    public Charge charge(long now, long tokens) {
        refill(now);
        if (used == 0) {
            if (returnAt - now < 0) {
                setRefillTime(now);
            }
            addIntervals(1);
        }
        used += tokens;
        charged += tokens;
        return this;
    }

    @Override
    public long mark(long now) {
        return charged;
    }

    /** Tokens are replenished in the order in which they were charged. */
    @Override
    public long outstanding(long now, long mark, long tokens) {
        refill(now);
        return Math.clamp(used - (charged - mark), 0, tokens);
    }

    @Override
    public boolean isQueued(long now, long mark, long tokens) {
        return outstanding(now, mark, Long.MAX_VALUE) > tokens;
    }

    @Override
    public void refund(long now, long tokens) {
        refill(now);
        used -= tokens;
        if (used <= 0) {
            reset(now);
        }
    }

    @Override
    public void postpone(long supposed, long now, long tokens) {
        refill(now);
        if (used < tokens) {
            charge(now, tokens - used); // the tokens were replenished before the attempt started, so charge again
        } else {
            setRefillTime(returnAt + (now - supposed));
        }
    }

    @Override
    public void reset(long now) {
        used = 0;
        setRefillTime(now);
    }

    private void refill(long now) {
        long interval = Math.ceilDiv(period, permits);
        if (returnAt - now > interval) {
            setRefillTime(now + interval); // the clock was set back, or several attempts were late at the same time
        }
        if (used > 0 && now - returnAt >= 0) {
            long returned = Math.min(used, 1 + multiplyAddDivide(now - returnAt, permits, permits - 1 - remainder, period));
            used -= returned;
            addIntervals(used == 0 ? returned - 1 : returned);
        }
    }

    private void setRefillTime(long at) {
        returnAt = at;
        remainder = 0;
    }

    private void addIntervals(long intervals) {
        long nanos = nanosOfIntervals(intervals);
        returnAt += nanos;
        remainder = Math.floorMod(remainder + intervals * period - nanos * permits, permits); // the overflows cancel out
    }

    /** Returns the total duration of the given number of intervals, starting at {@link #returnAt}. */
    private long nanosOfIntervals(long intervals) {
        return multiplyAddDivide(intervals, period, remainder, permits);
    }

    /** Returns {@code (a * b + c) / d}, capped at {@link Durations#MAX_NANOS}. The arguments must not be negative. */
    private static long multiplyAddDivide(long a, long b, long c, long d) {
        long product = a * b;
        if (Math.multiplyHigh(a, b) == 0 && product >= 0 && product + c >= 0) {
            return Math.min((product + c) / d, Durations.MAX_NANOS);
        }
        BigInteger sum = BigInteger.valueOf(a).multiply(BigInteger.valueOf(b)).add(BigInteger.valueOf(c));
        return sum.divide(BigInteger.valueOf(d)).min(BigInteger.valueOf(Durations.MAX_NANOS)).longValue();
    }

    @Override
    public String toString() {
        return permits + " per " + Durations.text(period) + (burst == 1 ? "" : ", burst " + burst);
    }
}
