package dev.braid.verification.chaos;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * The host of one simulated process in virtual time. While this host is paused, its timers do not fire and its new threads do not start.
 */
final class PausableHost implements Host {

    private final Host host = Host.ofCaller();

    /** Incomplete while this host is paused. The field needs no synchronization, because all threads share one carrier. */
    private CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);

    void pause() {
        running = running.isDone() ? new CompletableFuture<>() : running;
    }

    void resume() {
        running.complete(true);
    }

    /** Runs {@code block} immediately, with this host as the current host. */
    void run(Runnable block) {
        ScopedValue.where(CURRENT, this).run(block);
    }

    private Runnable whenRunning(Runnable action) {
        return () -> {
            while (!running.isDone()) {
                running.join();
            }
            run(action);
        };
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        var cancelled = new AtomicBoolean();
        Timer timer = host.schedule(delayNanos, whenRunning(() -> {
            if (!cancelled.get()) {
                action.run();
            }
        }));
        return () -> {
            cancelled.set(true);
            timer.cancel();
        };
    }

    @Override
    public ThreadFactory threads(String name) {
        return work -> host.threads(name).newThread(whenRunning(work));
    }

    @Override
    public void execute(Runnable action) {
        host.execute(whenRunning(action));
    }

    // The remaining methods simply delegate.

    @Override
    public long nanoTime() {
        return host.nanoTime();
    }

    @Override
    public Instant now() {
        return host.now();
    }

    @Override
    public RandomGenerator random() {
        return host.random();
    }

    @Override
    public long workNanos() {
        return host.workNanos();
    }

    @Override
    public void giveWay(long nanos) {
        host.giveWay(nanos);
    }

    @Override
    public void mayYield() {
        host.mayYield();
    }
}
