package dev.braid.cli.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Rate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Paces the starts of rate-limited jobs that have to wait for slots held by other runs. Thread-safe.
 *
 * <p>A job passes the rate limiter before it looks for a slot, so waiting jobs would start in a burst when slots become free. To prevent
 * that, each start also needs a token from this pacer. If the member is busy, the job returns its token, reserves a slot on any member, and
 * only then takes a new token. Going through the rate limiter on every try instead would waste its tokens, and other runs would get most of
 * the slots.
 *
 * <p>The library already paces tasks that wait for a cluster resource. Job slots are not modeled as a resource, because reserving it would
 * add a round trip to every job, even on an idle cluster.
 */
public final class StartPacer {

    /** The system clock, unless a test overrides it. */
    interface Clock {

        default long nanoTime() {
            return System.nanoTime();
        }

        default void timedWait(Object monitor, long nanos) throws InterruptedException {
            TimeUnit.NANOSECONDS.timedWait(monitor, nanos);
        }
    }

    /** How early a token may be taken, so that a job that has just passed the rate limiter does not have to wait again. */
    private static final long JITTER_NANOS = 20_000_000;

    /**
     * After a busy member rejects a job, this many tokens are issued without pausing the rate limiter. That keeps enough jobs queued to
     * compete for slots.
     */
    private static final int CONTENDED_TOKENS = 10;

    private final Rate rate;
    private final long intervalNanos;
    private final Clock clock;

    @GuardedBy("this")
    private final Deque<Thread> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private long nextTokenAt;

    @GuardedBy("this")
    private long lastToken;

    @GuardedBy("this")
    private long contendedUntilToken;

    /** Creates a pacer for a {@code rate} that admits one job per {@code interval}. */
    public StartPacer(Rate rate, Duration interval) {
        this(rate, interval, new Clock() {});
    }

    StartPacer(Rate rate, Duration interval, Clock clock) {
        this.rate = rate;
        this.intervalNanos = Math.min(TimeUnit.NANOSECONDS.convert(interval), Long.MAX_VALUE / 2);
        this.clock = clock;
        this.nextTokenAt = clock.nanoTime();
    }

    /** Waits until a job may start, and returns the number of its token. */
    synchronized long awaitToken() throws InterruptedException {
        queue.addLast(Thread.currentThread());
        return takeToken();
    }

    /** Like {@link #awaitToken}, but jumps the queue so that the job's reservation does not expire. */
    synchronized long awaitPriorityToken() throws InterruptedException {
        queue.addFirst(Thread.currentThread());
        return takeToken();
    }

    /** Gives back a token whose job did not start. */
    synchronized void returnToken(long token) {
        nextTokenAt -= token == lastToken ? intervalNanos : Math.min(intervalNanos, JITTER_NANOS);
        contendedUntilToken = lastToken + CONTENDED_TOKENS;
        notifyAll();
    }

    @GuardedBy("this")
    private long takeToken() throws InterruptedException {
        boolean hasWaited = false;
        try {
            for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
                hasWaited = true;
                clock.timedWait(this, left);
            }
        } finally {
            queue.remove(Thread.currentThread());
            notifyAll();
        }
        nextTokenAt += Math.max(0, clock.nanoTime() - nextTokenAt) + intervalNanos;
        if (hasWaited && lastToken >= contendedUntilToken) {
            // Pause the rate limiter so that the queue can drain. Otherwise, new jobs would arrive as fast as queued jobs leave.
            rate.pause(Duration.ofNanos(intervalNanos));
        }
        return ++lastToken;
    }

    @GuardedBy("this")
    private long nanosLeft() {
        return queue.getFirst() == Thread.currentThread() ? nextTokenAt - JITTER_NANOS - clock.nanoTime() : Long.MAX_VALUE;
    }
}
