package dev.braid.internal.observe;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.FullHeap;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Checks for blocked observers every few seconds while any run is being observed. Uses the system clock even if runs use a virtual clock,
 * because observers block in real time.
 */
public final class ObserverWatchdog {

    /** The time between two checks. An observer that is in the same call at two consecutive checks is considered blocked. */
    static final Duration PERIOD = Duration.ofSeconds(5);

    static final ObserverWatchdog INSTANCE = new ObserverWatchdog(SystemHost.INSTANCE);

    /** Maps each thread in a potentially long observer call to a counter that changes as long as the call makes progress. */
    private static final Map<Thread, LongSupplier> PROGRESS = new ConcurrentHashMap<>();

    private final Host host;
    private final Set<ObserverCaller> callers = ConcurrentHashMap.newKeySet();

    /** Whether a check is scheduled; set by a thread that adds a caller, reset by a check that finds no callers. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final Runnable periodicCheck = this::checkAndReschedule;

    ObserverWatchdog(Host host) {
        this.host = host;
    }

    /**
     * Runs {@code work} as part of an observer call. The call is not considered blocked as long as {@code progress} changes between checks.
     */
    public static void runWithProgress(LongSupplier progress, Runnable work) {
        PROGRESS.put(Thread.currentThread(), progress);
        try {
            work.run();
        } finally {
            PROGRESS.remove(Thread.currentThread());
        }
    }

    /** Returns the progress of the thread's observer call, or 0 if the call does not report progress. */
    static long progressOf(Thread thread) {
        LongSupplier progress = PROGRESS.get(thread);
        return progress == null ? 0 : progress.getAsLong();
    }

    void add(ObserverCaller caller) {
        callers.add(caller);
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            schedule();
        }
    }

    void remove(ObserverCaller caller) {
        callers.remove(caller);
    }

    private void schedule() {
        if (FullHeap.trySchedule(host, PERIOD.toNanos(), periodicCheck) == null) {
            scheduled.set(false); // the next thread that adds a caller tries again
        }
    }

    private void checkAndReschedule() {
        try {
            // Report on the host's executor. Reporting may be slow, or may block as the observer did, and must not stall the timer thread.
            check(host);
        } finally {
            reschedule();
        }
    }

    private void reschedule() {
        if (callers.isEmpty()) {
            scheduled.set(false);
            if (callers.isEmpty() || !scheduled.compareAndSet(false, true)) {
                return;
            }
        }
        schedule();
    }

    /**
     * Checks all calls in progress.
     *
     * @param reporter the executor on which blocked observers are reported
     */
    void check(Executor reporter) {
        Throwable thrown = null;
        for (ObserverCaller caller : callers) {
            try {
                caller.check(reporter);
            } catch (Throwable t) {
                thrown = t; // rethrown after the other callers have been checked
            }
        }
        if (thrown != null) {
            throw Exceptions.<RuntimeException>sneakyThrow(thrown);
        }
    }
}
