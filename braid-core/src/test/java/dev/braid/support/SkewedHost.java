package dev.braid.support;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** A manual host whose clocks can be set forward or back without affecting its timers. */
public final class SkewedHost extends ManualHost {

    private final AtomicLong skew = new AtomicLong();
    private final AtomicLong wallSkew = new AtomicLong();

    public SkewedHost() {}

    @Override
    public long nanoTime() {
        return super.nanoTime() + skew.get();
    }

    @Override
    public Instant now() {
        return super.now().plusNanos(wallSkew.get());
    }

    /** Shifts the monotonic clock, and the wall clock with it. */
    public void skew(Duration by) {
        skew.addAndGet(by.toNanos());
    }

    /** Shifts only the wall clock. */
    public void skewWall(Duration by) {
        wallSkew.addAndGet(by.toNanos());
    }
}
