package dev.braid.internal.crew;

import dev.braid.internal.host.SystemHost;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A crew with an endless supply of tasks. Each call to {@link #runThread} acts as a crew thread that runs one task and exits. */
final class SingleTaskCrew extends NoWork {

    private static final int WARM_UP_THREADS = 8;
    private static final Thread UNSTARTED_THREAD = new UnstartedThread();

    private final Crew crew = new Crew(
            this,
            this,
            new CrewSettings(
                    SystemHost.INSTANCE,
                    task -> UNSTARTED_THREAD,
                    Integer.MAX_VALUE,
                    true,
                    false,
                    false,
                    true,
                    Long.MAX_VALUE),
            new Roster());

    private final AtomicInteger collisions = new AtomicInteger();

    /** Starts the crew and runs a few threads, so that the crew ramps up to starting several threads at a time. */
    SingleTaskCrew() {
        crew.start();
        for (int i = 0; i < WARM_UP_THREADS; i++) {
            runThread();
        }
    }

    /** Acts as one thread of the crew, from start to exit. Returns true if no worker was shared between threads in the meantime. */
    boolean runThread() {
        int before = collisions.get();
        crew.run();
        return collisions.get() == before;
    }

    /** Returns how many times a thread got a worker that another thread was using. */
    int collisions() {
        return collisions.get();
    }

    int workers() {
        int workers = 0;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            workers++;
        }
        return workers;
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        worker.assign(0, "task");
        return Claim.TASK;
    }

    @Override
    public long available() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean exhausted() {
        return false;
    }

    @Override
    public ScopedValue.Carrier attach(WorkerLoop loop) {
        if (((ExclusiveWorker) loop.worker()).inUse.getAndSet(true)) {
            collisions.incrementAndGet();
            // Fail fast, because threads that share a worker might never terminate.
            throw new IllegalStateException("two threads share a worker");
        }
        return super.attach(loop);
    }

    @Override
    public Worker newWorker() {
        return new ExclusiveWorker();
    }

    private static final class ExclusiveWorker extends Worker {
        private final AtomicBoolean inUse = new AtomicBoolean();

        @Override
        void detach() {
            inUse.set(false);
            super.detach();
        }
    }
}
