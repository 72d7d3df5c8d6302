package dev.braid.cli.cluster;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A fake clock whose timed waits advance the time instead of blocking. */
final class SkippingClock implements StartPacer.Clock {

    /** The time since the clock was created; advanced by the test and by waiting threads. */
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public void timedWait(Object monitor, long timeout) {
        nanos.addAndGet(timeout);
    }

    void advance(Duration duration) {
        nanos.addAndGet(duration.toNanos());
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos.get());
    }
}
