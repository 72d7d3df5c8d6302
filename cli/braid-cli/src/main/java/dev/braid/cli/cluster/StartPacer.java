package dev.braid.cli.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Rate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Spaces out the starts of rate-limited jobs that have to wait for the slots of other runs. Thread-safe.
 *
 * <p>The rate admits a job before the job looks for a slot, so the waiting jobs would start together when slots become free. Therefore,
 * each start also needs a turn here. A job that finds its member full returns the turn, reserves a slot somewhere, and only then takes
 * another turn. Charging the rate for each try instead would waste its tokens, and leave most slots to the other runs.
 */
public final class StartPacer {

    /** How early a turn may be taken, so that the jobs that the rate has just admitted need not wait again. */
    private static final long JITTER_NANOS = 20_000_000;

    /** For this many turns after a job has found a full member, the queue is not drained, so that enough jobs compete for slots. */
    private static final int CONTENDED_TURNS = 10;

    private final Rate rate;
    private final long intervalNanos;

    @GuardedBy("this")
    private final Deque<Thread> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private long nextTurnAt = System.nanoTime();

    @GuardedBy("this")
    private long lastTurn;

    @GuardedBy("this")
    private long contendedUntilTurn;

    /** Creates a pacer for a {@code rate} that admits one job per {@code interval}. */
    public StartPacer(Rate rate, Duration interval) {
        this.rate = rate;
        this.intervalNanos = Math.min(TimeUnit.NANOSECONDS.convert(interval), Long.MAX_VALUE / 2);
    }

    /** Waits until a job may start, and returns the number of its turn. */
    synchronized long awaitTurn() throws InterruptedException {
        queue.addLast(Thread.currentThread());
        return takeTurn();
    }

    /** Like {@link #awaitTurn}, but goes first, so that the job's reservation does not expire. */
    synchronized long awaitPriorityTurn() throws InterruptedException {
        queue.addFirst(Thread.currentThread());
        return takeTurn();
    }

    /** Gives back a turn whose job did not start. */
    synchronized void returnTurn(long turn) {
        nextTurnAt -= turn == lastTurn ? intervalNanos : Math.min(intervalNanos, JITTER_NANOS);
        contendedUntilTurn = lastTurn + CONTENDED_TURNS;
        notifyAll();
    }

    @GuardedBy("this")
    private long takeTurn() throws InterruptedException {
        boolean hasWaited = false;
        try {
            for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
                hasWaited = true;
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } finally {
            queue.remove(Thread.currentThread());
            notifyAll();
        }
        nextTurnAt += Math.max(0, System.nanoTime() - nextTurnAt) + intervalNanos;
        if (hasWaited && lastTurn >= contendedUntilTurn) {
            rate.pause(Duration.ofNanos(intervalNanos)); // otherwise new jobs would arrive as fast as the queue drains
        }
        return ++lastTurn;
    }

    @GuardedBy("this")
    private long nanosLeft() {
        return queue.getFirst() == Thread.currentThread() ? nextTurnAt - JITTER_NANOS - System.nanoTime() : Long.MAX_VALUE;
    }
}
