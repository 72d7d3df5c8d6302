package dev.braid.internal.run;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.TimerChain;
import dev.braid.internal.text.Durations;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a draining run has no running task, but still does not finish. A parallel stage has not stalled while its input delivers.
 * Unless that input is only waiting for a source, each element may take the grace period, because cancelling the stage would lose it.
 */
final class StallDetector {

    private static final long PERIOD_NANOS = 100_000_000;

    private final Host host;
    private final RunProgress progress;
    private final @Nullable DrainableStage stage;
    private final Runnable onStalled;
    private final TimerChain timers = new TimerChain();

    // Used by the timer thread: what the last check has found, and for how long the checks have found no progress.
    private long delivered;
    private boolean wasBlocked;
    private long idleNanos;

    StallDetector(Host host, RunProgress progress, @Nullable DrainableStage stage, Runnable onStalled) {
        this.host = host;
        this.progress = progress;
        this.stage = stage;
        this.onStalled = onStalled;
    }

    /** Starts the checks. The action runs at most once, on the timer thread. */
    void start() {
        timers.schedule(host, PERIOD_NANOS, this::check);
    }

    void stop() {
        timers.close();
    }

    private void check() {
        long before = delivered;
        delivered = stage == null ? 0 : stage.input().delivered();
        idleNanos = progress.hasTaskAtWork() || delivered != before ? 0 : idleNanos + PERIOD_NANOS;
        boolean isBlocked = idleNanos > 0 && (stage == null || stage.origin().waitsForSources());
        long graceNanos = Durations.nanos(progress.plan().threads().interruption().grace());
        if ((isBlocked && wasBlocked) || idleNanos > Math.max(graceNanos, PERIOD_NANOS)) { // a run needs a moment to finish by itself
            onStalled.run();
        } else {
            wasBlocked = isBlocked;
            start();
        }
    }
}
