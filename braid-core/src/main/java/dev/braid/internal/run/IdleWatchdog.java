package dev.braid.internal.run;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.TimerChain;
import java.util.function.BooleanSupplier;

/** Repeats an action while a draining run has no running task, but still does not finish. */
final class IdleWatchdog {

    private static final long PERIOD_NANOS = 100_000_000;

    private final Host host;
    private final BooleanSupplier hasRunningTask;
    private final Runnable action;
    private final TimerChain timers = new TimerChain();

    /** Whether the previous check has found no running task; used by the timer thread. */
    private boolean wasIdle;

    private IdleWatchdog(Host host, BooleanSupplier hasRunningTask, Runnable action) {
        this.host = host;
        this.hasRunningTask = hasRunningTask;
        this.action = action;
    }

    /** Starts the checks. Both functions run on the timer thread, and must not block. */
    static IdleWatchdog start(Host host, BooleanSupplier hasRunningTask, Runnable action) {
        var watchdog = new IdleWatchdog(host, hasRunningTask, action);
        watchdog.timers.schedule(host, PERIOD_NANOS, watchdog::check);
        return watchdog;
    }

    void stop() {
        timers.close();
    }

    private void check() {
        boolean isIdle = !hasRunningTask.getAsBoolean();
        if (isIdle && wasIdle) { // the run needs a moment to finish by itself
            action.run();
        }
        wasIdle = isIdle;
        timers.schedule(host, PERIOD_NANOS, this::check);
    }
}
