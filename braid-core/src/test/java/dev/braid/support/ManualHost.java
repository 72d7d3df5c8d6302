package dev.braid.support;

import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A host with real threads and a clock that moves only when a test advances it. Timers run on the thread that advances the clock. */
public class ManualHost implements Host {

    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private record DueAction(long at, long number, Runnable action) {}

    // These fields are guarded by this object's lock.
    private final PriorityQueue<DueAction> timers =
            new PriorityQueue<>(Comparator.comparingLong(DueAction::at).thenComparingLong(DueAction::number));
    private long now;
    private long scheduled;
    private final Random random = new Random(42);

    /** Creates a host whose clock is at 0. */
    public ManualHost() {}

    /** Runs {@code block} in a context on this host. */
    public <R, X extends Exception> R call(TaskCallable<R, X> block) throws X, InterruptedException {
        return new ContextNode(this).call(block);
    }

    /** Like {@link #call}, without a result. */
    public <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        new ContextNode(this).run(block);
    }

    public void advance(Duration time) {
        long until;
        synchronized (this) {
            until = now + time.toNanos();
        }
        for (DueAction due = next(until); due != null; due = next(until)) {
            due.action.run();
        }
        synchronized (this) {
            now = until;
        }
    }

    private synchronized @Nullable DueAction next(long until) {
        DueAction due = timers.peek();
        if (due == null || due.at > until) {
            return null;
        }
        now = Math.max(now, due.at);
        return timers.poll();
    }

    /** Returns the time at which the next timer is due; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long nextTimer() {
        DueAction due = timers.peek();
        return due == null ? Long.MAX_VALUE : due.at;
    }

    public synchronized int pendingTimers() {
        return timers.size();
    }

    @Override
    public long nanoTime() {
        synchronized (this) {
            return now;
        }
    }

    @Override
    public Instant now() {
        return EPOCH.plusNanos(nanoTime());
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        DueAction due;
        synchronized (this) {
            due = new DueAction(now + delayNanos, scheduled++, action);
            timers.add(due);
        }
        return () -> {
            synchronized (this) {
                timers.remove(due);
            }
        };
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public ThreadFactory threads(String name) {
        return SystemHost.INSTANCE.threads(name);
    }

    @Override
    public void execute(Runnable action) {
        action.run();
    }
}
