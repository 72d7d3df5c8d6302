package dev.braid.internal.run;

import dev.braid.internal.crew.Roster;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Watchdog;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * Ends the attempts of one run that exceed their timeouts. It looks at the attempts of all workers, as often as the timeouts need; a timer
 * for each attempt would cost ten times as much as a short task.
 */
final class TimeoutWatchdog extends Watchdog {

    /** How much longer the timer pauses than it takes to look at all workers, of which a run may have very many. */
    private static final int PAUSE_FACTOR = 8;

    /** The most that a look at one worker costs. If a check takes longer, its thread was held up, which is no reason to pause. */
    private static final long MAX_NANOS_PER_WORKER = 1_000;

    private final Host host;
    private final Roster roster;
    private final FanIn.Control run;

    /** The attempt that set the timer, until that goes off; written by the attempt's thread and by the timer. */
    private volatile @Nullable Expiring first;

    TimeoutWatchdog(Host host, Roster roster, FanIn.Control run) {
        super(host);
        this.host = host;
        this.roster = roster;
        this.run = run;
    }

    /** An attempt begins, which its worker has as its innermost context. */
    void begin(Expiring attempt, long timeoutNanos) {
        VarHandle.fullFence(); // so that the timer sees the attempt if this thread sees the timer
        if (begin(timeoutNanos)) {
            first = attempt;
        }
    }

    @Override
    protected void onTimer() {
        Expiring passed = first;
        if (passed != null) {
            first = null;
            passed.expire(); // even if the clock was set back meanwhile
        }
    }

    @Override
    protected long check() {
        long start = host.nanoTime();
        Expiring next = null; // the one that is due next
        long maxCost = 0;
        for (Worker worker = roster.newest(); worker != null; worker = worker.next()) {
            maxCost += MAX_NANOS_PER_WORKER;
            if (((TaskWorker) worker).innermostContext() instanceof Expiring attempt) {
                if (attempt.nanosLeft(start) <= 0) {
                    attempt.expire();
                } else if (next == null || attempt.nanosLeft(start) < next.nanosLeft(start)) {
                    next = attempt;
                }
            }
        }
        long end = host.nanoTime();
        return next == null ? IDLE : Math.max(next.nanosLeft(end), PAUSE_FACTOR * Math.min(end - start, maxCost));
    }

    /** The calling task waits between two attempts. If no other attempt runs, there is no timer meanwhile. */
    void onBackoff() {
        long now = host.nanoTime();
        for (Worker worker = roster.newest(); worker != null; worker = worker.next()) {
            if (((TaskWorker) worker).innermostContext() instanceof Expiring attempt && attempt.nanosLeft(now) > 0) {
                return; // mostly found soon, however many workers there are
            }
        }
        rest();
    }

    @Override
    protected void onFailed(Throwable thrown) {
        run.fail(thrown); // no attempt may lose its timeout
    }
}
