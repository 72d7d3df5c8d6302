package dev.braid.databases;

import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A manual clock that runs background actions, such as cancel requests, on real threads. {@link #step} does not advance the clock while an
 * action is running, so actions appear to take no time.
 */
final class SteppedClock extends ManualHost {

    /** The number of unfinished actions; written by the threads that submit and run them. */
    private final AtomicInteger actions = new AtomicInteger();

    /**
     * Held while the clock advances. An action triggered partway through an advance waits here, so that the rest of the advance does not
     * count as the action's running time.
     */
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

    /** Runs the timers that are due, and advances the clock slightly unless an action is running. */
    void step() {
        advance(runningActions() == 0 ? Duration.ofMillis(5) : Duration.ZERO);
    }

    int runningActions() {
        return actions.get();
    }
}
