package dev.braid.internal.limit;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.CancelledException;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.verification.support.ManualClockHost;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IZ_Result;

/**
 * Stress tests for attempts that need permits from two pools. While waiting for one pool, an attempt may yield its permits from the other
 * pool, so that other tasks can borrow them. The attempt may also reclaim or reserve those permits.
 */
public final class JointStress {

    private JointStress() {}

    /**
     * P4, P12: an attempt eventually acquires permits from both pools. Meanwhile, another thread keeps taking each pool's permit in turn,
     * and advances the clock so that the attempt's leases expire.
     */
    @JCStressTest
    @Outcome(id = "8, true", expect = ACCEPTABLE, desc = "one holder at a time, and both pools are free")
    @Outcome(expect = FORBIDDEN, desc = "two held a permit at once, or a permit was lost or added")
    @State
    public static class BothAgainstOneAtATime extends TwoPools {

        @Actor
        public void both() {
            useBoth();
        }

        @Actor
        public void single() {
            PermitContext held = take(second);
            for (int turn = 0; turn < 6; turn++) {
                writes[1 - turn % 2]++;
                PermitPool next = turn % 2 == 0 ? first : second;
                host.advance(1_000L << turn);
                // Try to take the next permit before releasing this one, so that the other thread cannot get both.
                PermitContext early = tryTake(next);
                held.close();
                held = early != null ? early : take(next);
            }
            held.close();
        }

        @Arbiter
        public void arbiter(IZ_Result r) {
            report(r);
        }
    }

    /** An attempt leaks no permits if it is cancelled after yielding its permits, or while reclaiming them. */
    @JCStressTest
    @Outcome(id = {"1, true", "3, true"}, expect = ACCEPTABLE, desc = "the attempt ran or gave up, and both pools are free")
    @Outcome(expect = FORBIDDEN, desc = "a permit was lost or added, or still counts as yielded")
    @State
    public static class TakeBackAgainstCancellation extends TwoPools {
        private final PermitContext blocker = take(second);

        @Actor
        public void both() {
            useBoth();
        }

        @Actor
        public void other() {
            PermitContext yielded = take(first); // would deadlock if the attempt kept its permit while waiting
            writes[0]++;
            blocker.close();
            yielded.close();
            context.cancel(new CancellationException());
        }

        @Arbiter
        public void arbiter(IZ_Result r) {
            report(r);
        }
    }

    /** Two pools with one permit each. Each permit guards one element of {@link #writes}. */
    abstract static class TwoPools {
        final ManualClockHost host = new ManualClockHost();
        final CancellableContextNode context = new CancellableContextNode(new ContextNode(host));
        final PermitPool first = new PermitPool(1);
        final PermitPool second = new PermitPool(1);
        final int[] writes = new int[2];

        private final LimitSet limits = new LimitSet(List.of(PermitRequest.of(first), PermitRequest.of(second)), List.of());

        final void useBoth() {
            var acquisition = new JointAcquisition(limits, "task", context, null);
            try {
                acquisition.acquire(() -> "policy");
                writes[0]++;
                writes[1]++;
                acquisition.onSucceeded();
            } catch (CancelledException | InterruptedException _) {
                acquisition.onThrew();
            } finally {
                acquisition.holder().release();
            }
        }

        final PermitContext take(PermitPool pool) {
            try {
                return PermitRequest.of(pool).acquire(new ContextNode(host), "task", () -> "policy");
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        }

        final @Nullable PermitContext tryTake(PermitPool pool) {
            var holder = new PermitContext(new ContextNode(host), PermitRequest.of(pool), pool, "task", null);
            return holder.tryTake(List.of()) ? holder : null;
        }

        final void report(IZ_Result r) {
            r.r1 = writes[0] + writes[1];
            r.r2 = Stream.of(first, second).allMatch(pool -> pool.inUse() == 0 && pool.waiting() == 0
                    && pool.tryTake(1, List.of(first, second, List.of(first, second))));
        }
    }
}
