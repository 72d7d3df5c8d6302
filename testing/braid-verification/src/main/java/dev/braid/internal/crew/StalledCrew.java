package dev.braid.internal.crew;

import dev.braid.internal.host.SystemHost;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A crew with a single thread that parks when idle instead of exiting. The caller of {@link #runThread} acts as that thread. The second
 * task cannot be claimed until {@link #makeRoom} is called.
 */
final class StalledCrew extends NoWork {

    private static final int TASKS = 2;
    private static final Thread UNSTARTED_THREAD = new UnstartedThread();

    private final AtomicInteger threads = new AtomicInteger();
    private final AtomicInteger claimed = new AtomicInteger();
    private final Set<Thread> claimers = ConcurrentHashMap.newKeySet();
    private final Crew crew;

    /** How many tasks may be claimed in total; written by {@link #makeRoom}. */
    private volatile int room = 1;

    /** Whether claims fail; written by the cancelling thread. */
    private volatile boolean closed;

    StalledCrew() {
        var settings = new CrewSettings(SystemHost.INSTANCE, _ -> newThread(), 1, false, false, false, false, Long.MAX_VALUE);
        crew = new Crew(this, this, settings, new Roster());
        crew.keepThreads();
        crew.start();
    }

    private Thread newThread() {
        if (threads.incrementAndGet() > 1) {
            runThread(); // an additional thread only needs to wake the first thread, so run it inline
        }
        return UNSTARTED_THREAD;
    }

    /** Acts as the crew's thread. Never returns if a wakeup is lost. */
    void runThread() {
        crew.run();
    }

    /** Waits for the first claim. Otherwise, the caller could get so far ahead of the crew's thread that the two never race. */
    void awaitFirstClaim() {
        for (int spins = 0; claimed.get() == 0; spins++) {
            CrewFixture.pause(spins);
        }
    }

    void makeRoom() {
        room = TASKS;
        crew.ensureWorkers();
    }

    /** Closes the source as cancellation does, but without the timers that watch cancelled tasks. */
    void stop() {
        closed = true;
        crew.closeIfDone();
    }

    int claimingThreads() {
        return claimers.size();
    }

    boolean isClosed() {
        return crew.isClosed();
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        if (available() == 0) {
            return exhausted() ? Claim.NONE : Claim.NOT_NOW;
        }
        claimers.add(Thread.currentThread());
        worker.assign(claimed.getAndIncrement(), "task");
        return Claim.TASK;
    }

    @Override
    public long available() {
        return closed ? 0 : (long) room - claimed.get();
    }

    @Override
    public boolean exhausted() {
        return closed || claimed.get() == TASKS;
    }

    @Override
    public long claimed() {
        return claimed.get();
    }
}
