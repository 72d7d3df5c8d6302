package dev.braid.internal.throttle;

import dev.braid.internal.observe.ObserverWatchdog;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.Durations;
import java.util.function.LongSupplier;

/**
 * Lets an observer block deliberately in order to apply backpressure. Simply blocking in a callback would not work: the watchdog would
 * disable the observer, and a run without a concurrency limit would keep replacing blocked threads until the heap was full.
 */
public final class ObserverThrottle {

    private ObserverThrottle() {}

    /** Returns the grace period of the calling thread's run, or the default grace period outside a run. */
    public static long graceNanos() {
        TaskWorker worker = CurrentTask.worker();
        return Durations.nanos((worker == null ? Interruption.DEFAULTS : worker.run().plan().threads().interruption()).grace());
    }

    /**
     * Runs {@code wait}, and prevents the current run from starting new threads in the meantime. Called after a task finishes, on a thread
     * of the task's run.
     */
    public static void holdBackRun(Runnable wait) {
        TaskWorker worker = CurrentTask.worker();
        if (worker == null) {
            wait.run();
        } else {
            worker.run().holdBackThreads(wait);
        }
    }

    /**
     * Runs {@code work} as part of an observer's callback. The watchdog does not consider the observer blocked as long as {@code progress}
     * keeps changing.
     */
    public static void runWithProgress(LongSupplier progress, Runnable work) {
        ObserverWatchdog.runWithProgress(progress, work);
    }
}
