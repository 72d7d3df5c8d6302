package dev.braid.internal.host;

import java.util.function.BooleanSupplier;

/**
 * Spins briefly while waiting for a handoff from another thread, because parking and waking a thread costs as much as many handoffs.
 *
 * <p>Spinning pays off only while the other thread is running on another CPU, and the only way to find out is to try. A successful spin
 * therefore resets the spin budget to its maximum, and each failed spin reduces the budget. Once the budget is zero, waiting threads do not
 * spin, except for occasional retries with exponential backoff. Spinning thus costs almost nothing where it never pays off, as with a
 * thousand stages on two CPUs.
 *
 * <p>Spins are bounded by {@link System#nanoTime}, because the pause instruction takes several times longer on some CPUs than on others,
 * and a {@link Host}'s clock may not advance. Waiting threads write the fields without a lock, since a lost update only affects the
 * estimate.
 */
public final class Spinner extends CacheLinePadding {

    /** The approximate cost of parking and waking a virtual thread, or of starting a new one. */
    public static final int PARK_NANOS = 3_000;

    /** Returned by {@link #spin} when its time is up. */
    public static final long EXPIRED = Long.MIN_VALUE;

    /**
     * The default spin time, which is long enough for the other thread to wake up. With shorter spins, once one thread has parked, the two
     * threads keep parking alternately.
     */
    private static final int DEFAULT_NANOS = 2 * PARK_NANOS;

    /**
     * The factor by which a platform thread spins longer than a virtual thread. The operating system is slower to wake a platform thread.
     */
    private static final int PLATFORM_FACTOR = 8;

    private static final int BACKOFF_NANOS = 50_000;
    private static final int MAX_PAUSES_PER_TICK = 16;
    private static final int STEPS = 8;
    private static final int MAX_SKIPS = 1024;

    /**
     * The number of successful spins after which a waiting thread is forced to park once. Otherwise, two threads whose spins always succeed
     * would never release their carriers.
     */
    private static final int MAX_STREAK = 1000;

    private final int maxNanos;
    private final int minSkips;
    private int budget;
    private int skips;
    private int skipsLeft;
    private int streak;

    /** Creates a spinner that rarely spins again after failed spins. Suitable where spinning could take CPU time from runnable threads. */
    public Spinner() {
        this(DEFAULT_NANOS, 64);
    }

    /**
     * Creates a spinner that spins for up to {@code maxNanos} on a virtual thread. Once the spin budget is zero, the first retry comes
     * after {@code minSkips} waits.
     */
    public Spinner(int maxNanos, int minSkips) {
        this.maxNanos = maxNanos;
        this.minSkips = skipsLeft = skips = minSkips;
        this.budget = maxNanos / STEPS;
    }

    /** Spins until {@code ready} holds, checking it every {@code intervalNanos}. Returns false if the caller should park instead. */
    public boolean spinUntil(BooleanSupplier ready, int intervalNanos) {
        int nanos = budgetNanos();
        boolean succeeded = ready.getAsBoolean();
        if (nanos > 0) {
            for (long deadline = deadline(nanos); !succeeded && pause(deadline, intervalNanos); ) {
                succeeded = ready.getAsBoolean();
            }
            recordOutcome(succeeded);
        }
        return succeeded;
    }

    /** Returns how long the calling thread should spin, or 0 if it should not spin. Called once for each wait. */
    public int budgetNanos() {
        int nanos = budget;
        if (streak >= MAX_STREAK) {
            streak = 0;
            return 0;
        }
        if (nanos == 0 && --skipsLeft <= 0) {
            nanos = skips == MAX_SKIPS ? maxNanos : maxNanos / 4;
            skipsLeft = skips = Math.min(MAX_SKIPS, 2 * skips);
        }
        return Thread.currentThread().isVirtual() ? nanos : PLATFORM_FACTOR * Math.min(nanos, DEFAULT_NANOS);
    }

    /** Records the outcome of a spin. */
    public void recordOutcome(boolean succeeded) {
        if (succeeded) {
            streak++;
            budget = maxNanos;
            skipsLeft = skips = minSkips;
        } else {
            budget = Math.max(0, budget - maxNanos / STEPS);
        }
    }

    /** Returns the deadline of a spin that starts now. */
    public static long deadline(int nanos) {
        return System.nanoTime() + nanos;
    }

    /**
     * Pauses between two checks, or returns false if the deadline has passed. Each check takes a cache line away from the other thread, so
     * a longer interval lets that thread hand off several elements at once. Also returns false if the clock does not advance: a coarse
     * clock would prolong the spin, and a clock frozen by a model checker would make the thread spin forever.
     */
    public static boolean pause(long deadline, int intervalNanos) {
        long start = System.nanoTime();
        long nanos = Math.min(Math.max(1, intervalNanos), deadline - start);
        long elapsed = System.nanoTime() - start; // without an interval, reading the clock is enough of a pause
        for (int pauses = 0; elapsed < nanos && (elapsed > 0 || pauses < MAX_PAUSES_PER_TICK); pauses++) {
            Thread.onSpinWait();
            elapsed = System.nanoTime() - start;
        }
        return nanos > 0 && elapsed > 0;
    }

    /**
     * Performs one iteration of a spin that lasts {@code nanos} regardless of earlier outcomes. Pass 0 as {@code state} on the first call,
     * and the previous result on later calls. A loop that succeeds immediately thus never reads the clock.
     */
    public static long spin(long state, int nanos) {
        return state == 0 ? deadline(nanos) : pause(state, 0) ? state : EXPIRED;
    }

    /**
     * Like {@link #spin}, but parks briefly on each call once the spin has expired. Use it to wait for a thread that is between two writes.
     * Preserves the interrupt status.
     */
    public static long backOff(long state) {
        if (state != EXPIRED) {
            return spin(state, PLATFORM_FACTOR * PARK_NANOS);
        }
        boolean interrupted = Thread.interrupted(); // clear the status, because parking would otherwise return immediately
        if (interrupted) {
            TimedPark.park(1); // consume the interrupt's unpark permit; otherwise this thread would never release its carrier
        }
        TimedPark.park(BACKOFF_NANOS); // the other thread may need this carrier, and yielding would starve timers: see CarrierTurns
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return EXPIRED;
    }
}
