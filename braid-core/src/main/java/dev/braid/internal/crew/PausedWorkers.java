package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.TimeSlice;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a crew that pause between two tasks, to yield their carrier to other threads or to leave short tasks to the rest of the
 * crew.
 */
final class PausedWorkers {

    private static final long PAUSE_NANOS = 200_000;

    private final Crew crew;

    /** Created lazily, because small runs never need it. If two threads race to create it, one instance is discarded. */
    private volatile @Nullable ContentionBackoff backoff;

    /** The number of paused threads. They will resume, so a spare thread that was scheduled on one of their carriers is not needed. */
    private final AtomicInteger count = new AtomicInteger();

    PausedWorkers(Crew crew) {
        this.crew = crew;
    }

    int count() {
        return count.get();
    }

    /** Yields the calling thread's carrier to other threads, unless there is no task for the calling thread to claim. */
    void yieldCarrier(TimeSlice slice) {
        Host host = crew.host();
        if (registerPause()) {
            host.yieldCarrier();
            slice.restartAt(host.workNanos());
        }
        count.getAndDecrement();
    }

    /** Waits until other threads have made tasks claimable, or a few hundred microseconds have passed. */
    void pause() {
        count.getAndIncrement();
        crew.host().giveWay(PAUSE_NANOS);
        count.getAndDecrement();
    }

    /** Pauses briefly if the other threads may complete short tasks faster without this thread. Returns false if no pause is due. */
    boolean backOff(long now) {
        if (count.get() + 1 >= crew.activeThreads()) {
            return false; // no other thread would run the tasks during the pause
        }
        ContentionBackoff contention = backoff;
        if (contention == null) {
            backoff = contention = new ContentionBackoff();
        }
        long pause = contention.pauseNanos(now, crew.source());
        if (pause == 0) {
            return false;
        }
        if (registerPause()) {
            crew.host().giveWay(pause);
        }
        count.getAndDecrement();
        contention.endPause(crew.host().workNanos(), crew.source());
        return true;
    }

    /** Counts the calling thread as paused. Returns false if there are no tasks to claim, in which case the thread must not pause. */
    private boolean registerPause() {
        count.getAndIncrement();
        return !crew.hasNoTaskNow(); // checked after the increment, because a thread that leaves the crew wakes only counted threads
    }

    /**
     * Wakes all paused threads. Called when no other thread is working or the run is over. Other parked workers may see a spurious wakeup,
     * which is always permitted.
     */
    void wakeAll() {
        if (count.get() > 0) {
            for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
                LockSupport.unpark(worker.thread());
            }
        }
    }
}
