package dev.braid.internal.limit;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.verification.support.ThreadlessHost;
import java.util.concurrent.CancellationException;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.ZII_Result;

/** Stress tests that release permits while waiting tasks are being cancelled. */
public final class PermitStress {

    private PermitStress() {}

    /** If a waiter is cancelled just as a permit is released, the waiter either acquires the permit or leaves it free. */
    @JCStressTest
    @Outcome(id = "true, 0, 0", expect = ACCEPTABLE, desc = "the waiting task has the permit")
    @Outcome(id = "false, 1, 0", expect = ACCEPTABLE, desc = "the waiting task gave up, and the permit is free")
    @Outcome(expect = FORBIDDEN, desc = "a permit was lost or added, or the queue still holds a task that gave up")
    @State
    public static class ReleaseAgainstAbandonedWait extends WaitState {
        private static int turn; // alternates the order of release and cancellation; lost updates do no harm

        private final PermitPool pool = pool(1);
        private final CancellableContext context = context();

        @Actor
        public void waiter(ZII_Result r) {
            r.r1 = acquire(pool, 1, context);
        }

        @Actor
        public void other() {
            boolean first = (turn++ & 1) == 0;
            if (first) {
                pool.release(1, AdaptiveLimit.CANCELLED);
            }
            context.cancel(new CancellationException());
            if (!first) {
                pool.release(1, AdaptiveLimit.CANCELLED);
            }
        }

        @Arbiter
        public void arbiter(ZII_Result r) {
            r.r2 = pool.free();
            r.r3 = pool.waiting();
        }
    }

    /** When a task waiting for several permits is cancelled, the tasks queued behind it acquire the free permits. */
    @JCStressTest
    @Outcome(id = "0, true", expect = ACCEPTABLE, desc = "the next task has its permit")
    @Outcome(expect = FORBIDDEN, desc = "the next task still waits although a permit is free")
    @State
    public static class NextAgainstAbandonedWait extends WaitState {
        private final PermitPool pool = pool(2);
        private final CancellableContext heavy = context();
        private final CancellableContext light = context();

        @Actor
        public void heavy(IZ_Result r) {
            acquire(pool, 2, heavy); // waits until cancelled, because only one permit is free
            r.r1 = pool.waiting(); // the other task must no longer be waiting
            if (r.r1 > 0) {
                light.cancel(new CancellationException()); // unblock the other actor, so that the test fails instead of hanging
            }
        }

        @Actor
        public void light(IZ_Result r) {
            heavy.cancel(new CancellationException());
            r.r2 = acquire(pool, 1, light); // may join the queue before the cancelled task has left it
        }
    }

    /** P4, P12: releasing a permit wakes the next waiter, which sees the previous holder's writes. */
    @JCStressTest
    @Outcome(id = "8, 1", expect = ACCEPTABLE, desc = "one holder at a time")
    @Outcome(expect = FORBIDDEN, desc = "two held the permit at once, or one missed the other's write")
    @State
    public static class OneHoldsAtATime extends WaitState {
        private static final int TURNS = 4;

        private final PermitPool pool = new PermitPool(1);
        private final CancellableContext context = context();
        private int written;

        @Actor
        public void one() {
            takeTurns();
        }

        @Actor
        public void other() {
            takeTurns();
        }

        private void takeTurns() {
            for (int i = 0; i < TURNS; i++) {
                acquire(pool, 1, context);
                written++;
                pool.release(1, AdaptiveLimit.CANCELLED);
            }
        }

        @Arbiter
        public void arbiter(II_Result r) {
            r.r1 = written;
            r.r2 = pool.free();
        }
    }

    /** Creates pools in which one permit is already taken. Also creates contexts for the waiting tasks. */
    abstract static class WaitState {

        static PermitPool pool(int permits) {
            PermitPool pool = new PermitPool(permits);
            acquire(pool, 1, context());
            return pool;
        }

        static CancellableContext context() {
            return new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        }

        /** Acquires permits in {@code context}. Returns false if the context is cancelled first. */
        static boolean acquire(PermitPool pool, int weight, Context context) {
            try {
                PermitRequest request = PermitRequest.of(pool).withCost(new Cost.Fixed(weight));
                context.run(() -> request.acquire(CurrentContext.node(), "task", () -> "policy"));
                return true;
            } catch (CancelledException e) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        }
    }
}
