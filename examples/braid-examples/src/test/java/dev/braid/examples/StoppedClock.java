package dev.braid.examples;

import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * A host with real threads and a clock that the test advances manually. Tests that use sockets cannot run in virtual time, because it would
 * advance while threads are blocked on socket I/O.
 */
public final class StoppedClock implements Host {

    private record DueAction(long at, Runnable action) {}

    // Guarded by this
    private final PriorityQueue<DueAction> timers = new PriorityQueue<>(Comparator.comparingLong(DueAction::at));
    private long now;

    /** Runs {@code block} with this clock, in the calling thread. */
    public <R> R call(TaskCallable<R, Exception> block) throws Exception {
        return ScopedValue.where(Host.CURRENT, this).call(block::call);
    }

    /** Like {@link #call}, but for a block that returns no result. */
    public void run(TaskRunnable<Exception> block) throws Exception {
        call(() -> {
            block.run();
            return this;
        });
    }

    /** Waits until a timer is due within {@code maxDelay}, then advances the clock to fire that timer. */
    public void advanceToNext(Duration maxDelay) throws InterruptedException {
        Duration next;
        synchronized (this) {
            while (timers.isEmpty() || timers.peek().at - now > maxDelay.toNanos()) {
                wait();
            }
            next = Duration.ofNanos(timers.peek().at - now);
        }
        advance(next);
    }

    /** Advances the clock and runs the timers that are due, in the calling thread. */
    public void advance(Duration time) {
        Instant until = now().plus(time);
        for (Runnable action = next(until); action != null; action = next(until)) {
            action.run();
        }
    }

    private synchronized @Nullable Runnable next(Instant until) {
        long nanos = Duration.between(Instant.EPOCH, until).toNanos();
        DueAction due = timers.peek();
        if (due == null || due.at > nanos) {
            now = nanos;
            return null;
        }
        now = due.at;
        timers.remove(due);
        return due.action;
    }

    /** Returns the remaining delay of each pending timer, shortest first. */
    public synchronized List<Duration> waiting() {
        return timers.stream().map(due -> Duration.ofNanos(due.at - now)).sorted().toList();
    }

    @Override
    public synchronized long nanoTime() {
        return now;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(nanoTime());
    }

    @Override
    public synchronized Timer schedule(long delayNanos, Runnable action) {
        DueAction due = new DueAction(now + delayNanos, action);
        timers.add(due);
        notifyAll();
        return () -> cancel(due);
    }

    private synchronized void cancel(DueAction due) {
        timers.remove(due);
    }

    @Override
    public ThreadFactory threads(String name) {
        return SystemHost.INSTANCE.threads(name);
    }

    @Override
    public void execute(Runnable action) {
        SystemHost.INSTANCE.execute(action);
    }
}
