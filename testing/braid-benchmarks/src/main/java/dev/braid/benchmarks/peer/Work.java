package dev.braid.benchmarks.peer;

import io.reactivex.rxjava3.core.Scheduler;
import io.reactivex.rxjava3.schedulers.Schedulers;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The kind of work. Peers that can choose their threads get the kind that suits it best. */
public enum Work {

    /** Tasks that never block; they run on one thread per core. */
    COMPUTING,

    /** Tasks that may block; each runs on a virtual thread. */
    BLOCKING;

    // Not the common pool, which has one thread fewer than cores: it expects the caller to help, as that of a parallel stream does.
    private static final ExecutorService CORES = Executors.newWorkStealingPool();
    private static final ExecutorService VIRTUAL = Executors.newVirtualThreadPerTaskExecutor();
    private static final Scheduler RX_VIRTUAL = Schedulers.from(VIRTUAL);
    private static final reactor.core.scheduler.Scheduler REACTOR_VIRTUAL =
            reactor.core.scheduler.Schedulers.fromExecutorService(VIRTUAL);

    Executor executor() {
        return this == COMPUTING ? CORES : VIRTUAL;
    }

    Scheduler rxScheduler() {
        return this == COMPUTING ? Schedulers.computation() : RX_VIRTUAL;
    }

    reactor.core.scheduler.Scheduler reactorScheduler() {
        return this == COMPUTING
                ? reactor.core.scheduler.Schedulers.parallel()
                : REACTOR_VIRTUAL;
    }

    static ExecutorService virtualThreads() {
        return VIRTUAL;
    }
}
