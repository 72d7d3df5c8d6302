package dev.braid.support;

import dev.braid.internal.host.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A host that fires each timer immediately, by advancing its clock by the timer's delay. Use it only if a single thread waits. */
public final class AutoAdvancingHost extends ManualHost {

    private final List<Duration> waits = new ArrayList<>();

    /** Returns the delays of all timers so far. */
    public synchronized List<Duration> waits() {
        return List.copyOf(waits);
    }

    @Override
    public synchronized Timer schedule(long delayNanos, Runnable action) {
        Duration delay = Duration.ofNanos(delayNanos);
        waits.add(delay);
        Timer timer = super.schedule(delayNanos, action);
        advance(delay);
        return timer;
    }
}
