package dev.braid.internal.fanin;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.host.TimerChain;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lends out the slot of a thread that is blocked in the collector, because time spent in the collector does not count
 * toward the concurrency limit.
 *
 * <p>There is no signal that a thread has blocked, and releasing the slot for each result would cost more than a short task. So while
 * results are being delivered and the limit is reached, a timer checks whether the collector is still processing the same result. The timer
 * sets {@link #lent} and then checks whether a thread is still in the collector. A thread that leaves the collector uses the opposite
 * order: it sets the mark in the {@link ResultRing} and then checks {@code lent}. So either the slot is not lent, or it is taken back
 * before the thread runs its next task.
 */
public final class CollectorWatchdog {

    private static final long PERIOD_NANOS = 1_000_000;
    private static final long NONE = -1;

    /** The state in which a check is scheduled, and will schedule another check. */
    private static final int WATCHING = 2;

    /**
     * The state in which the timer checks once more and then stops. A delivering thread removes the ring's mark without a fence, because a
     * fence would cost as much as a short task. The thread may therefore not yet see that the timer is about to stop, and the timer may not
     * yet see that the thread is delivering. Both writes are visible by the next check.
     */
    private static final int LAST_CHECK = 1;

    private static final int IDLE = 0;

    private final Window window;
    private final ResultRing results;
    private final CrewControl crew;

    /** Whether a slot is lent; set by the timer, cleared by the thread that leaves the collector. */
    private final AtomicBoolean lent = new AtomicBoolean();

    /** {@link #WATCHING}, {@link #LAST_CHECK} or {@link #IDLE}. */
    private final AtomicInteger state = new AtomicInteger(IDLE);

    private final TimerChain timers = new TimerChain();
    private final Runnable periodicCheck = this::check;

    /** The index of the next result at the timer's last check; used by the timer only. */
    private long lastNext = NONE;

    CollectorWatchdog(Window window, ResultRing results, CrewControl crew) {
        this.window = window;
        this.results = results;
        this.crew = crew;
    }

    /**
     * Starts the periodic checks. Called when the concurrency limit is reached and a thread may be delivering results, or about to do so.
     */
    void begin() {
        if (state.get() != WATCHING && state.getAndSet(WATCHING) == IDLE) {
            schedule();
        }
    }

    /** Takes back the slot if one is lent. Called by the thread that has left the collector. */
    void onLeft() {
        if (lent.get() && lent.compareAndSet(true, false)) {
            crew.takeBackSlot();
            begin(); // the next thread may be in the collector already
        }
    }

    /** Stops the checks. Called when the run is over. */
    void close() {
        timers.close();
    }

    private void schedule() {
        if (!timers.trySchedule(crew.host(), PERIOD_NANOS, periodicCheck)) {
            state.set(IDLE); // the next call to begin() retries
        }
    }

    private void check() {
        long next = window.delivered();
        if (!results.isMarked(next)) {
            if (next != lastNext) {
                lastNext = next;
                schedule();
                return;
            }
            if (lent.compareAndSet(false, true) && (isInUse() || !lent.compareAndSet(true, false))) {
                crew.lendSlot();
            }
        }
        if (state.compareAndSet(WATCHING, LAST_CHECK) || !state.compareAndSet(LAST_CHECK, IDLE)) {
            schedule();
        }
    }

    /** Returns whether a thread is in the collector. */
    private boolean isInUse() {
        return !results.isMarked(window.delivered());
    }
}
