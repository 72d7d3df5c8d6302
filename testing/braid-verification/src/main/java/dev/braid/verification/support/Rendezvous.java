package dev.braid.verification.support;

import java.util.concurrent.atomic.AtomicInteger;

/** Lets two tasks wait for each other for a moment, so that they run at the same time more often. */
public final class Rendezvous {

    private static final int SPINS = 300;

    private final AtomicInteger arrived = new AtomicInteger();

    public void meet() {
        arrived.incrementAndGet();
        for (int spins = 0; arrived.get() < 2 && spins < SPINS; spins++) {
            Thread.onSpinWait();
        }
    }
}
