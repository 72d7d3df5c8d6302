package dev.braid.databases;

import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** A manual clock whose background actions, such as cancel requests, run on real threads and can be made to take no time. */
final class SteppedClock extends ManualHost {

    /** Written by the threads that submit and run actions: how many have not finished. */
    private final AtomicInteger actions = new AtomicInteger();

    /** Closed while the clock advances, so that the rest of a jump does not count against an action that the jump started. */
    private final Semaphore turnstile = new Semaphore(1);

    @Override
    public void advance(Duration time) {
        turnstile.acquireUninterruptibly();
        try {
            super.advance(time);
        } finally {
            turnstile.release();
        }
    }

    @Override
    public void execute(Runnable action) {
        actions.incrementAndGet();
        Thread.ofPlatform().daemon().start(() -> {
            turnstile.acquireUninterruptibly();
            turnstile.release();
            try {
                action.run();
            } finally {
                actions.decrementAndGet();
            }
        });
    }

    /** Runs the timers that are due, and advances a little unless an action is running. */
    void step() {
        advance(runningActions() == 0 ? Duration.ofMillis(5) : Duration.ZERO);
    }

    int runningActions() {
        return actions.get();
    }
}
