package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.PlatformDelegate;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.host.TimerChain;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A host without threads for tasks: the work of each thread that a run starts is done by the thread that called the run, when it would park
 * to wait for tasks.
 *
 * <p>A task that waits for another one can never end then. So a timer looks at the caller from time to time, and interrupts it if it waits
 * for long while only it could run the other tasks.
 */
public final class CallerThreadHost extends ForwardingHost implements AutoCloseable {

    /** How often the caller must be seen to wait before that counts as a deadlock. Counted, because a debugger stops all threads. */
    private static final int LOOKS = 100;

    private final ThreadLocal<TaskCarrier> carriers = ThreadLocal.withInitial(TaskCarrier::new);
    private final TaskCarrier caller = carriers.get();
    private final TimerChain looks = new TimerChain();
    private final long interval;

    /** The number of timers that may end a wait; changed by any thread. */
    private final AtomicInteger timers = new AtomicInteger();

    /** How often in a row the caller was seen to wait; used by the timer's thread. */
    private int waits;

    /** The first deadlock; written by the timer's thread. */
    private volatile Optional<AssertionError> deadlock = Optional.empty();

    /**
     * Creates a host for runs that the calling thread calls.
     *
     * @param patience how long a task may wait while others cannot begin
     */
    public CallerThreadHost(Host delegate, Duration patience) {
        super(delegate);
        this.interval = patience.toNanos() / LOOKS;
        looks.schedule(SystemHost.INSTANCE, interval, this::look);
    }

    private void look() {
        waits = timers.get() == 0 && caller.isDeadlocked() ? waits + 1 : 0;
        if (waits == LOOKS) {
            waits = 0;
            if (deadlock.isEmpty()) {
                deadlock = Optional.of(new AssertionError("caller thread: a task is blocked, possibly on other tasks that cannot start"
                        + " because all tasks run sequentially on this thread; use VirtualTime to test tasks that wait for each other:\n"
                        + Threads.stack(caller.thread())));
            }
            caller.thread().interrupt();
        }
        looks.schedule(SystemHost.INSTANCE, interval, this::look);
    }

    /** Returns the error of a task that waited for others, if there was one. */
    public Optional<AssertionError> deadlock() {
        return deadlock;
    }

    /** Stops looking for deadlocks. */
    @Override
    public void close() {
        looks.close();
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

    /** No other thread brings results, so there are no batches to wait for. */
    @Override
    public int carriers() {
        return 0;
    }

    @Override
    public void onTaskSubmitted() {
        carriers.get().runAll();
    }

    /** Runs the part in the calling thread. */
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
