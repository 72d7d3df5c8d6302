package dev.braid.verification.support;

import java.util.concurrent.atomic.AtomicInteger;

/** A best-effort barrier at which two tasks briefly wait for each other, to make them more likely to overlap. */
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
