package dev.braid.view.internal.model;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Counts the events that a {@link Recorder} has not passed to its views yet, and applies backpressure to the threads that add them.
 *
 * <p>A thread adds its event first, and then waits if the backlog is full: the recorder may need that event to pass on later ones. The
 * backlog therefore exceeds its limit by a few events per thread. If the recorder cannot get it back under the limit within the grace
 * period, the recorder has stalled. From then on, nobody waits and new tasks are only counted, until it has made room again.
 */
final class Backlog {

    static final int MAX_EVENTS = 50_000;

    /** The default of {@link dev.braid.FanOut#withGrace}. Observers cannot see that option, and several policies may share one. */
    static final Duration GRACE = Duration.ofSeconds(5);

    /** Braid disables an observer that blocks for five seconds, so a longer wait is spread over several tasks. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    /** Waiting threads resume after this many events, so that each gets room for more than one task. */
    private static final int EVENTS_PER_ROUND = MAX_EVENTS / 4;

    private final LongSupplier clock;
    private final Runnable wakeRecorder;

    /** Incremented by any thread that adds an event, and decremented by the recorder. */
    private final AtomicInteger size = new AtomicInteger();

    /** Written under the lock: set by the first thread that has to wait, and reset by the recorder. */
    private volatile boolean isFull;

    // Guarded by this.
    private long fullSince;
    private long round;
    private int removedInRound;

    Backlog(LongSupplier clock, Runnable wakeRecorder) {
        this.clock = clock;
        this.wakeRecorder = wakeRecorder;
    }

    /** Counts an event, and returns whether it exceeds the limit. Does not block. */
    boolean add() {
        int events = size.incrementAndGet();
        if (events == MAX_EVENTS / 2) {
            wakeRecorder.run();
        }
        return events > MAX_EVENTS;
    }

    /** Returns whether the recorder should work without pauses, so that no thread has to wait. */
    boolean isHalfFull() {
        return size.get() >= MAX_EVENTS / 2;
    }

    boolean isStalled() {
        return isFull && remainingGraceNanos() <= 0;
    }

    private synchronized long remainingGraceNanos() {
        return GRACE.toNanos() - (isFull ? clock.getAsLong() - fullSince : 0);
    }

    /**
     * If the backlog is full, waits until the recorder has made room or has stalled. Returns even if faster threads have taken that room, so
     * that a busy run cannot starve the others. An interrupt aborts the wait and stays pending.
     */
    synchronized void awaitRoom() {
        if (size.get() <= MAX_EVENTS) {
            return;
        }
        if (!isFull) {
            isFull = true;
            fullSince = clock.getAsLong();
            wakeRecorder.run();
        }
        long nanos = Math.min(remainingGraceNanos(), MAX_WAIT.toNanos());
        long deadline = System.nanoTime() + nanos;
        try {
            for (long current = round; round == current && nanos > 0; nanos = deadline - System.nanoTime()) {
                NANOSECONDS.timedWait(this, nanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called by the recorder for events that it has passed on. */
    synchronized void remove(int events) {
        removedInRound += events;
        if (size.addAndGet(-events) <= MAX_EVENTS) {
            isFull = false;
            if (removedInRound >= EVENTS_PER_ROUND) {
                removedInRound = 0;
                round++;
                notifyAll();
            }
        }
    }
}
