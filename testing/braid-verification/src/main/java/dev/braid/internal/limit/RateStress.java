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

/** Stress tests in which rate limit tokens become available while waiting tasks are being cancelled. */
public final class RateStress {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private RateStress() {}

    /** If a waiter is cancelled just as its token becomes available, the waiter either takes the token or leaves it for the next task. */
    @JCStressTest
    @Outcome(id = "true, false, 0", expect = ACCEPTABLE, desc = "the waiting task took the turn")
    @Outcome(id = "false, true, 0", expect = ACCEPTABLE, desc = "the waiting task gave up, and the turn is free")
    @Outcome(expect = FORBIDDEN, desc = "a turn was lost or added, or a queue entry or timer is left of a task that gave up")
    @State
    public static class TokenAgainstAbandonedWait extends WaitState {
        private static int turn; // alternates whether the token or the cancellation comes first; lost updates do no harm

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
            r.r2 = isTokenAvailable();
        }
    }

    /**
     * P4: when the first waiter is cancelled, the next waiter moves to the head of the queue, gets a timer, and receives its token on time.
     */
    @JCStressTest
    @Outcome(id = "0, true", expect = ACCEPTABLE, desc = "the next task had its turn")
    @Outcome(expect = FORBIDDEN, desc = "the next task waits without a timer")
    @State
    public static class NextAgainstAbandonedWait extends WaitState {
        private static final int SPINS = 1_000;

        private final CancellableContext first = context();
        private final CancellableContext next = context();
        private volatile boolean nextFinishedWaiting; // written by the second task when it stops waiting

        @Actor
        public void next(IZ_Result r) {
            first.cancel(new CancellationException());
            r.r2 = acquire(next); // may join the queue before the cancelled task has left it
            nextFinishedWaiting = true;
        }

        @Actor
        public void first(IZ_Result r) {
            acquire(first);
            for (int spins = 0; !nextFinishedWaiting; spins++) { // this actor now drives the clock
                if (rate.waiting() > 0 && host.pendingTimers() == 0) {
                    r.r1++;
                    next.cancel(new CancellationException()); // unblock the other actor, so that the test fails instead of hanging
                }
                host.advance(PERIOD.toNanos());
                if (spins > SPINS) {
                    Thread.yield();
                }
            }
        }
    }

    /** A rate limiter whose first token has already been taken. */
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

        /** Acquires a token in {@code context}. Returns false if the context is cancelled first. */
        final boolean acquire(Context context) {
            try {
                context.run(() -> publicRate.run(() -> {}));
                return true;
            } catch (CancelledException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        }

        /** Returns whether a token is available. Call this method last, because it leaves a waiter in the queue if there is no token. */
        final boolean isTokenAvailable() {
            host.refuseTimers();
            try {
                return acquire(context());
            } catch (ManualClockHost.TimerRefusedException e) {
                return false;
            }
        }
    }
}
