package dev.braid.benchmarks.peer;

import io.reactivex.rxjava3.core.Scheduler;
import io.reactivex.rxjava3.schedulers.Schedulers;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Whether tasks are CPU-bound or blocking. Peers with a configurable executor use the executor best suited to the work. */
public enum Work {

    /** Tasks that never block; they run on one thread per core. */
    COMPUTING,

    /** Tasks that may block; each runs on a virtual thread. */
    BLOCKING;

    // The common pool is unsuitable here. Its parallelism is one less than the number of cores, because it expects the calling thread to
    // help, as happens in a parallel stream.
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
