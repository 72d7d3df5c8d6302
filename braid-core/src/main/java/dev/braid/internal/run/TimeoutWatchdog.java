package dev.braid.internal.run;

import dev.braid.internal.crew.Roster;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Watchdog;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a run's attempts when they exceed their timeouts. The watchdog scans the attempts of all workers as often as the timeouts
 * require. A separate timer for each attempt would cost ten times as much as a short task.
 */
final class TimeoutWatchdog extends Watchdog {

    /** The pause between scans is at least this many times as long as a scan, because a run may have a very large number of workers. */
    private static final int PAUSE_FACTOR = 8;

    /**
     * The maximum assumed cost of checking one worker. A slower check means that the timer thread was stalled, and a stall should not
     * lengthen the next pause.
     */
    private static final long MAX_NANOS_PER_WORKER = 1_000;

    private final Host host;
    private final Roster roster;
    private final FanIn.Control run;

    /** The attempt for which the timer was scheduled. Set by the attempt's thread, and cleared when the timer fires. */
    private volatile @Nullable ExpiringAttempt first;

    TimeoutWatchdog(Host host, Roster roster, FanIn.Control run) {
        super(host);
        this.host = host;
        this.roster = roster;
        this.run = run;
    }

    /** Starts watching an attempt, which must be its worker's innermost context. */
    void begin(ExpiringAttempt attempt, long timeoutNanos) {
        VarHandle.fullFence(); // Ensures that if this thread sees a scheduled timer, that timer sees the attempt.
        if (begin(timeoutNanos)) {
            first = attempt;
        }
    }

    @Override
    protected void onTimer() {
        ExpiringAttempt passed = first;
        if (passed != null) {
            first = null;
            passed.expire(); // expire unconditionally, even if the clock was set back meanwhile
        }
    }

    @Override
    protected long check() {
        long start = host.nanoTime();
        long next = IDLE; // not the attempt that expires next, which may pause its timeout during the scan
        long maxCost = 0;
        for (Worker worker = roster.newest(); worker != null; worker = worker.next()) {
            maxCost += MAX_NANOS_PER_WORKER;
            if (((TaskWorker) worker).innermostContext() instanceof ExpiringAttempt attempt) {
                long left = attempt.nanosLeft(start);
                if (left <= 0) {
                    attempt.expire();
                } else {
                    next = Math.min(next, left);
                }
            }
        }
        long elapsed = Math.max(0, host.nanoTime() - start);
        return next == IDLE ? IDLE : Math.max(next - elapsed, PAUSE_FACTOR * Math.min(elapsed, maxCost));
    }

    /**
     * Called when the current task backs off between attempts. Stops the timer if the run has no other worker. Otherwise the timer is left
     * running until it next fires, because scanning the workers at each backoff would take quadratic time in an outage.
     */
    void onBackoff() {
        if (Objects.requireNonNull(roster.newest()).next() == null) {
            stopIfIdle();
        }
    }

    @Override
    protected void onFailed(Throwable thrown) {
        run.fail(thrown); // fail the run, because its timeouts might no longer be enforced
    }
}
