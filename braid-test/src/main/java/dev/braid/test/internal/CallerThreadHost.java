package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.InterruptWatchdog;
import dev.braid.internal.host.PlatformDelegate;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.host.TimerChain;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A host that creates no real threads for tasks. Instead of parking until a run's tasks finish, the calling thread does the work of the
 * run's threads.
 *
 * <p>A task that waits for another task can therefore never finish. To detect this, a timer periodically checks the calling thread. If that
 * thread stays blocked while there are tasks that no other thread can run, the timer interrupts it.
 */
public final class CallerThreadHost extends ForwardingHost implements AutoCloseable {

    /**
     * The number of consecutive checks that must find the caller blocked before a deadlock is reported. Counting checks instead of
     * measuring time avoids false alarms when a debugger suspends all threads.
     */
    private static final int CHECKS_BEFORE_DEADLOCK = 100;

    private final ThreadLocal<TaskCarrier> carriers = ThreadLocal.withInitial(TaskCarrier::new);
    private final TaskCarrier caller = carriers.get();
    private final TimerChain checkTimer = new TimerChain();
    private final long interval;

    /** The number of pending timers, any of which could wake the caller. Updated by any thread. */
    private final AtomicInteger timers = new AtomicInteger();

    /** The number of consecutive checks that have found the caller blocked. Accessed only by the timer thread. */
    private int blockedChecks;

    /** The error for the first deadlock that was detected. Written by the timer thread. */
    private volatile Optional<AssertionError> deadlock = Optional.empty();

    /**
     * Creates a host for runs that are started by the current thread.
     *
     * @param patience how long a task may block while other tasks are waiting to start
     */
    public CallerThreadHost(Host delegate, Duration patience) {
        super(delegate);
        this.interval = patience.toNanos() / CHECKS_BEFORE_DEADLOCK;
        checkTimer.schedule(SystemHost.INSTANCE, interval, this::checkForDeadlock);
    }

    private void checkForDeadlock() {
        blockedChecks = timers.get() == 0 && caller.isDeadlocked() ? blockedChecks + 1 : 0;
        if (blockedChecks == CHECKS_BEFORE_DEADLOCK) {
            blockedChecks = 0;
            if (deadlock.isEmpty()) {
                deadlock = Optional.of(new AssertionError("caller thread: a task is blocked, possibly on other tasks that cannot start"
                        + " because all tasks run sequentially on this thread; use VirtualTime to test tasks that wait for each other:\n"
                        + Threads.stack(caller.thread())));
            }
            InterruptWatchdog.interrupt(caller.thread());
        }
        checkTimer.schedule(SystemHost.INSTANCE, interval, this::checkForDeadlock);
    }

    /** Returns the error for the first deadlock that was detected, if any. */
    public Optional<AssertionError> deadlock() {
        return deadlock;
    }

    /** Stops checking for deadlocks. */
    @Override
    public void close() {
        checkTimer.close();
    }

    @Override
    public boolean allowsIdleThreads() {
        return false;
    }

    @Override
    public ThreadFactory threads(String name) {
        return carriers.get().threads();
    }

    @Override
    public void parkForTasks(Object blocker) {
        carriers.get().parkForTasks(delegate(), blocker);
    }

    /** Returns 0, so that a reader does not wait for a batch of results. No other thread would produce that batch. */
    @Override
    public int carriers() {
        return 0;
    }

    @Override
    public void onTaskSubmitted() {
        carriers.get().runAll();
    }

    /** Runs the computation directly on the calling thread. */
    @Override
    public void compute(PlatformDelegate platform, Runnable part) {
        part.run();
    }

    @Override
    public boolean computeElsewhere(PlatformDelegate platform, Runnable part) {
        return false;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        var pending = new AtomicInteger(1);
        timers.incrementAndGet();
        Timer timer = delegate().schedule(delayNanos, () -> {
            action.run();
            timers.addAndGet(-pending.getAndSet(0));
        });
        return () -> {
            timer.cancel();
            timers.addAndGet(-pending.getAndSet(0));
        };
    }
}
