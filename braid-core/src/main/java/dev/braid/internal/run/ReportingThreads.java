package dev.braid.internal.run;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the threads of a run that are reporting a finished task to its observers. An observer may block them to slow the run down. Without
 * a concurrency limit, the crew would replace each blocked thread until the heap is full, so it starts none while too many are reporting.
 *
 * <p>The crew sets {@link #hasRefused} and then reads the count, and a thread that leaves lowers the count and then reads that flag. So
 * either the crew starts its thread, or the leaving thread asks it again.
 */
final class ReportingThreads {

    /** Far more than an observer needs to be kept busy, at a few kilobytes each. */
    private static final int MAX_THREADS = 256;

    private final LongAdder count = new LongAdder();

    /** Whether the crew may have tasks for which it has not started a thread. Reset by the thread that makes it try again. */
    private volatile boolean hasRefused;

    void enter() {
        count.increment();
    }

    void leave(EnclosingRun run) {
        count.decrement();
        if (hasRefused && count.sum() <= MAX_THREADS) {
            hasRefused = false;
            run.ensureWorkers();
        }
    }

    boolean admitsNewThread() {
        if (count.sum() <= MAX_THREADS) {
            return true;
        }
        hasRefused = true;
        return count.sum() <= MAX_THREADS;
    }
}
