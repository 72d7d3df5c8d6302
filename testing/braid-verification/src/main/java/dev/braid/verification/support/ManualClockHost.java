package dev.braid.verification.support;

import dev.braid.internal.crew.UnstartedThread;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A host whose threads and clock are driven by the test. Timers fire on the thread that advances the clock. One instance can serve several
 * crews.
 */
public final class ManualClockHost implements Host {

    private static final int SPINS = 200;
    private static final Thread UNSTARTED_THREAD = new UnstartedThread();

    /** Thrown by {@link #schedule} after {@link #refuseTimers} has been called. */
    public static final class TimerRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private record PendingTimer(long at, Runnable action) {}

    /** The bodies of threads that were started and have not run yet. */
    private final Queue<Runnable> threadBodies = new ConcurrentLinkedQueue<>();

    private final Queue<PendingTimer> timers = new ConcurrentLinkedQueue<>();
    private final AtomicLong now = new AtomicLong();
    private volatile boolean refusesTimers; // written by refuseTimers()

    /** Runs the body of one started thread on the calling thread. Returns false if no thread is pending after a brief spin. */
    public boolean runThread() {
        for (int spins = 0; spins < SPINS; spins++) {
            Runnable threadBody = threadBodies.poll();
            if (threadBody != null) {
                threadBody.run();
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    /** Runs all started threads, including any that they start in turn. */
    public void runAllThreads() {
        while (runThread()) {}
    }

    /** Advances the clock by {@code nanos} and fires the timers that are due. */
    public void advance(long nanos) {
        moveTo(now.get() + nanos);
        fire();
    }

    /** Advances the clock to {@code nanos}, unless the clock is already past that time. Fires no timers. */
    public void moveTo(long nanos) {
        now.accumulateAndGet(nanos, Math::max);
    }

    /** Fires the timers that are due. As with real timers, a timer that is being cancelled may still fire. */
    public void fire() {
        long until = now.get();
        for (PendingTimer timer = next(until); timer != null; timer = next(until)) {
            timer.action.run();
        }
    }

    private @Nullable PendingTimer next(long until) {
        for (PendingTimer timer : List.copyOf(timers)) {
            if (timer.at <= until && timers.remove(timer)) { // removal fails if another thread fired or cancelled the timer
                return timer;
            }
        }
        return null;
    }

    /** Makes every later {@link #schedule} throw {@link TimerRefusedException}. */
    public void refuseTimers() {
        refusesTimers = true;
    }

    public int pendingTimers() {
        return timers.size();
    }

    @Override
    public boolean allowsIdleThreads() {
        return false;
    }

    @Override
    public ThreadFactory threads(String name) {
        return task -> {
            threadBodies.add(task);
            return UNSTARTED_THREAD;
        };
    }

    @Override
    public long nanoTime() {
        return now.get();
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(now.get());
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        if (refusesTimers) {
            throw new TimerRefusedException();
        }
        PendingTimer timer = new PendingTimer(now.get() + delayNanos, action);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public void execute(Runnable action) {
        action.run();
    }
}
