package dev.braid.internal.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** The real machine: the JVM's clocks, virtual threads, and one daemon platform thread for timers. */
public final class SystemHost implements Host {

    public static final Host INSTANCE = new SystemHost();

    /** The operating system may park a thread this much longer than it should. */
    private static final long MIN_PLATFORM_PARK_NANOS = 50_000;

    private static final ThreadFactory UNNAMED = named(DEFAULT_NAME);

    /** Starts its thread with the first timer. A platform thread, because CPU-bound tasks may hold all carriers for seconds. */
    private final ScheduledThreadPoolExecutor timers = timers(Duration.ofSeconds(10));

    private SystemHost() {
        FullHeap.initialize(CarrierTurns.class);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        Future<?> due = timers.schedule(() -> runGuarded(action), delayNanos, TimeUnit.NANOSECONDS);
        return () -> due.cancel(false);
    }

    @Override
    public ThreadFactory threads(String name) {
        return name.isEmpty() ? UNNAMED : named(name);
    }

    private static ThreadFactory named(String name) {
        return Thread.ofVirtual().inheritInheritableThreadLocals(false).name(name).factory();
    }

    @Override
    public long nanoTimeAt(long workNanos) {
        return workNanos;
    }

    @Override
    public void execute(Runnable action) {
        // A platform thread, because the action may report that virtual threads get no carrier.
        daemon("braid-callback").start(() -> runGuarded(action));
    }

    /**
     * Returns a builder of threads that may outlive the thread that starts them, and so inherit nothing from it: no thread-locals, context
     * class loader, group or priority.
     */
    private static Thread.Builder.OfPlatform daemon(String name) {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        for (ThreadGroup around = group; around != null; around = around.getParent()) {
            group = around;
        }
        return Thread.ofPlatform()
                .group(group)
                .priority(Thread.NORM_PRIORITY)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name(name);
    }

    /**
     * Returns an executor for timers. Its single thread exits when no timer has been set for {@code idle}; the next timer starts a new one.
     */
    static ScheduledThreadPoolExecutor timers(Duration idle) {
        var timers = new ScheduledThreadPoolExecutor(1, daemon("braid-timer").factory());
        timers.setRemoveOnCancelPolicy(true);
        timers.setKeepAliveTime(idle.toNanos(), TimeUnit.NANOSECONDS);
        timers.allowCoreThreadTimeOut(true);
        return timers;
    }

    @Override
    public void compute(String name, Runnable part) {
        ComputingThreads.run(name, part);
    }

    @Override
    public boolean computeElsewhere(String name, Runnable part) {
        return ComputingThreads.runOnPlatform(name, part);
    }

    /** A platform thread yields instead of parking if the time is short, because the operating system schedules it. */
    @Override
    public void giveWay(long nanos) {
        if (Thread.currentThread().isVirtual() || nanos >= MIN_PLATFORM_PARK_NANOS) {
            TimedPark.park(nanos);
        } else {
            Thread.yield();
        }
    }

    @Override
    public void parkForTasks(Object blocker, long nanos) {
        TimedPark.park(blocker, nanos);
    }

    /** A platform thread simply yields, as in {@link #giveWay}. */
    @Override
    public void yieldCarrier() {
        if (Thread.currentThread().isVirtual()) {
            CarrierTurns.await();
        } else {
            Thread.yield();
        }
    }

    private static void runGuarded(Runnable action) {
        try {
            action.run();
        } catch (Throwable t) {
            BraidLog.log(Level.ERROR, "a background action of Braid failed", t);
        }
    }
}
