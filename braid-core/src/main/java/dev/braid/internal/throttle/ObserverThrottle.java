package dev.braid.internal.throttle;

import dev.braid.internal.observe.ObserverWatchdog;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.Durations;
import java.util.function.LongSupplier;

/**
 * What an observer needs in order to block on purpose. Simply blocking in a callback would not do: the watchdog would disable the observer,
 * and a run without a concurrency limit would replace each blocked thread until the heap is full.
 */
public final class ObserverThrottle {

    private ObserverThrottle() {}

    /** Returns the grace period of the run that the calling thread works for, or the default one. */
    public static long graceNanos() {
        TaskWorker worker = TaskWorker.current();
        return Durations.nanos((worker == null ? Interruption.DEFAULTS : worker.run().plan().threads().interruption()).grace());
    }

    /** Runs {@code wait}, during which the calling thread's run starts no new threads. Called when a task of that run has finished. */
    public static void holdBackRun(Runnable wait) {
        TaskWorker worker = TaskWorker.current();
        if (worker == null) {
            wait.run();
        } else {
            worker.run().holdBackThreads(wait);
        }
    }

    /** Runs part of an observer's callback, which the watchdog does not consider blocked as long as {@code progress} keeps changing. */
    public static void runWithProgress(LongSupplier progress, Runnable work) {
        ObserverWatchdog.runWithProgress(progress, work);
    }
}
