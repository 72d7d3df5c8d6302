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
final class AbsentWorkers {

    private static final long PAUSE_NANOS = 200_000;

    private final Crew crew;

    /** Created by the first thread that needs it, because small calls never do. Two threads may race, and one object is then dropped. */
    private volatile @Nullable ContentionBackoff backoff;

    /** The number of paused threads. They will resume, so a spare that got one of their carriers is not needed. */
    private final AtomicInteger count = new AtomicInteger();

    AbsentWorkers(Crew crew) {
        this.crew = crew;
    }

    int count() {
        return count.get();
    }

    /** Yields the carrier of the calling thread to other threads, unless no task is left for this thread. */
    void yieldCarrier(TimeSlice slice) {
        Host host = crew.host();
        if (leave()) {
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

    /** Leaves short tasks to the other threads for a while, if that is faster; returns false if it is not. */
    boolean backOff(long now) {
        if (count.get() + 1 >= crew.activeThreads()) {
            return false; // no other thread would run them
        }
        ContentionBackoff contention = backoff;
        if (contention == null) {
            backoff = contention = new ContentionBackoff();
        }
        long pause = contention.pauseNanos(now, crew.source());
        if (pause == 0) {
            return false;
        }
        if (leave()) {
            crew.host().giveWay(pause);
        }
        count.getAndDecrement();
        contention.endPause(crew.host().workNanos(), crew.source());
        return true;
    }

    /** Counts the calling thread as absent; returns whether it may pause, because there is a task for it after that. */
    private boolean leave() {
        count.getAndIncrement();
        return !crew.hasNoTaskNow(); // checked after the increment, because a thread that leaves the crew wakes only counted threads
    }

    /**
     * Wakes all paused threads, because no other thread is working or the run is over. Other parked workers may see a spurious wakeup,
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
