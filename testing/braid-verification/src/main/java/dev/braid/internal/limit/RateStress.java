package dev.braid.internal.limit;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.Rate;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.verification.support.ManualClockHost;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.ZZI_Result;

/** Turns of a rate that come due while waiting tasks give up. */
public final class RateStress {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private RateStress() {}

    /** A wait that is cancelled as its turn comes due either takes the turn or leaves it to the next task. */
    @JCStressTest
    @Outcome(id = "true, false, 0", expect = ACCEPTABLE, desc = "the waiting task took the turn")
    @Outcome(id = "false, true, 0", expect = ACCEPTABLE, desc = "the waiting task gave up, and the turn is free")
    @Outcome(expect = FORBIDDEN, desc = "a turn was lost or added, or a queue entry or timer is left of a task that gave up")
    @State
    public static class TurnAgainstAbandonedWait extends WaitState {
        private static int turn; // decides whether the turn or the cancel comes first; lost updates do no harm

        private final CancellableContext context = context();

        @Actor
        public void waiter(ZZI_Result r) {
            r.r1 = acquire(context);
        }

        @Actor
        public void other() {
            boolean first = (turn++ & 1) == 0;
            if (first) {
                host.advance(PERIOD.toNanos());
            }
            context.cancel(new CancellationException());
            if (!first) {
                host.advance(PERIOD.toNanos());
            }
        }

        @Arbiter
        public void arbiter(ZZI_Result r) {
            r.r3 = rate.waiting() + host.pendingTimers();
            r.r2 = isTurnFree();
        }
    }

    /** P4: when the first waiting task gives up, the next one moves up, gets a timer, and has its turn in time. */
    @JCStressTest
    @Outcome(id = "0, true", expect = ACCEPTABLE, desc = "the next task had its turn")
    @Outcome(expect = FORBIDDEN, desc = "the next task waits without a timer")
    @State
    public static class NextAgainstAbandonedWait extends WaitState {
        private static final int SPINS = 1_000;

        private final CancellableContext first = context();
        private final CancellableContext next = context();
        private volatile boolean nextFinishedWaiting; // written by the next task when its wait has ended

        @Actor
        public void next(IZ_Result r) {
            first.cancel(new CancellationException());
            r.r2 = acquire(next); // may join the queue before the other has left it
            nextFinishedWaiting = true;
        }

        @Actor
        public void first(IZ_Result r) {
            acquire(first);
            for (int spins = 0; !nextFinishedWaiting; spins++) { // from here on this actor moves the clock
                if (rate.waiting() > 0 && host.pendingTimers() == 0) {
                    r.r1++;
                    next.cancel(new CancellationException()); // or it would wait forever
                }
                host.advance(PERIOD.toNanos());
                if (spins > SPINS) {
                    Thread.yield();
                }
            }
        }
    }

    /** A rate whose first turn is taken. */
    abstract static class WaitState {
        final ManualClockHost host = new ManualClockHost();
        private final Rate publicRate = Rate.of(1, PERIOD);
        final RateLimiter rate = AttemptAccess.RATE.get().apply(publicRate).limiter();

        WaitState() {
            acquire(context());
        }

        final CancellableContext context() {
            return new CancellableContextNode(new ContextNode(host));
        }

        /** Waits for a turn in {@code context}; returns false if that is cancelled first. */
        final boolean acquire(Context context) {
            try {
                context.run(() -> publicRate.run(() -> {}));
                return true;
            } catch (CancelledException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError("nobody interrupts", e);
            }
        }

        /** Returns whether a turn is free. Call it last: if none is, the attempt to wait stays in the queue. */
        final boolean isTurnFree() {
            host.refuseTimers();
            try {
                return acquire(context());
            } catch (ManualClockHost.TimerRefusedException e) {
                return false;
            }
        }
    }
}
