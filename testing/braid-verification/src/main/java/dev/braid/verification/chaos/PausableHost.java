package dev.braid.verification.chaos;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/** The host of one process in virtual time. While it is paused, none of its timers runs and none of its threads begins. */
final class PausableHost implements Host {

    private final Host host = Host.ofCaller();

    /** Completed unless this is paused. All threads share one carrier. */
    private CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);

    void pause() {
        running = running.isDone() ? new CompletableFuture<>() : running;
    }

    void resume() {
        running.complete(true);
    }

    /** Runs {@code block} at once, as code of this process. */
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

    // As the other host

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
