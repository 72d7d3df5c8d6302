package dev.braid.view.internal.model;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.braid.Context;
import dev.braid.internal.throttle.ObserverThrottle;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Counts the events that a {@link Recorder} has not passed to its views yet, and applies backpressure to the threads that add them.
 *
 * <p>A thread adds its event first, and then waits if the backlog is full, because the recorder may need that event to pass on later ones.
 * The backlog can therefore exceed its limit by the events of one task per thread. A waiting thread that sees no progress for its grace
 * period marks the recorder as stalled. Then nobody waits, and {@link TaskEvents} drops new tasks, until the recorder makes progress again.
 */
final class Backlog {

    private static final int MAX_EVENTS = 50_000;

    /** Waiting threads are woken only after the recorder has passed on this many events, which saves context switches. */
    private static final int EVENTS_PER_ROUND = MAX_EVENTS / 4;

    private final LongSupplier clock;
    private final Runnable wakeRecorder;

    /** Incremented by any thread that adds an event, and decremented by the recorder. */
    private final AtomicInteger size = new AtomicInteger();

    /** Written under the lock: set by a thread that gives up waiting, and reset by the recorder. */
    private volatile boolean isStalled;

    // Guarded by this.
    private long removed;
    private long removedAt;

    /** The value of {@link #removed} when waiting threads were last woken. */
    private long roundStart;

    Backlog(LongSupplier clock, Runnable wakeRecorder) {
        this.clock = clock;
        this.wakeRecorder = wakeRecorder;
        this.removedAt = clock.getAsLong();
    }

    /** Counts an event, and returns whether the caller should {@link #awaitRoom}. Does not block. */
    boolean add() {
        int events = size.incrementAndGet();
        if (events == MAX_EVENTS / 2) {
            wakeRecorder.run();
        }
        return events > MAX_EVENTS && !isStalled;
    }

    /** Returns whether the recorder should work without pauses, so that no thread has to wait. */
    boolean isHalfFull() {
        return size.get() >= MAX_EVENTS / 2;
    }

    boolean isStalled() {
        return isStalled;
    }

    /** Returns how many events the recorder has passed to its views. */
    synchronized long progress() {
        return removed;
    }

    /**
     * Waits until the recorder has made room or has stalled, or the caller is cancelled or interrupted. Returns even if faster threads have
     * taken that room, so that a busy run cannot starve the others.
     */
    void awaitRoom() {
        wakeRecorder.run();
        Context context = Context.current();
        try (Context.Registration _ = context.onCancel(_ -> wakeAll())) {
            long graceNanos = ObserverThrottle.graceNanos();
            // Report constant progress to the observer watchdog, because awaitNextRound detects stalls itself.
            ObserverThrottle.runWithProgress(System::nanoTime, () -> awaitNextRound(context, graceNanos));
        }
    }

    private synchronized void awaitNextRound(Context context, long graceNanos) {
        if (size.get() <= MAX_EVENTS) {
            return;
        }
        long round = roundStart;
        long start = clock.getAsLong();
        try {
            while (roundStart == round && !isStalled && !context.isCancelled()) {
                long now = clock.getAsLong();
                long stalledNanos = Math.min(now - start, now - removedAt);
                if (stalledNanos < graceNanos) {
                    NANOSECONDS.timedWait(this, graceNanos - stalledNanos);
                } else {
                    isStalled = true;
                    notifyAll();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void wakeAll() {
        notifyAll();
    }

    /** Called by the recorder after it has passed events to its views. */
    synchronized void remove(int events) {
        if (events == 0) {
            return;
        }
        removed += events;
        removedAt = clock.getAsLong();
        isStalled = false;
        if (size.addAndGet(-events) <= MAX_EVENTS && removed - roundStart >= EVENTS_PER_ROUND) {
            roundStart = removed;
            notifyAll();
        }
    }
}
