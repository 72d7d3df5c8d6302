package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.util.concurrent.atomic.AtomicIntegerArray;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Stress tests that add forks while other forks finish, while the source closes, and while the scope's owner is joining. */
public final class ForkStress {

    private static final int FORKS = 3;

    private ForkStress() {}

    /**
     * P3: a fork that is added or claimed while the source is closing is handled exactly once. The fork is either dropped, or claimed
     * before the source closes.
     */
    @JCStressTest
    @Outcome(id = "3, 0, true", expect = ACCEPTABLE, desc = "each fork ended once, and the source is quiet")
    @Outcome(expect = FORBIDDEN, desc = "a fork was lost, ended twice, or was claimed after the close; or the source is not quiet")
    @State
    public static class ForkAgainstClose extends ForkState {
        private static int turn; // varies the timing of close(); lost updates do no harm

        private final Worker worker = CrewFixture.worker();
        private volatile boolean closed;
        private int late;

        @Actor
        public void thread() {
            source.add(0);
            claim();
            source.add(1);
            source.add(2);
            claim();
            claim();
        }

        private void claim() {
            boolean after = closed;
            late += claimAndEnd(worker) == Claim.TASK && after ? 1 : 0;
        }

        @Actor
        public void closer() {
            for (int i = turn++ & 63; i > 0; i--) {
                Thread.onSpinWait();
            }
            source.close();
            closed = true;
        }

        @Arbiter
        public void arbiter(IIZ_Result r) {
            r.r1 = countFinishedOnce();
            r.r2 = late;
            r.r3 = source.isQuiet() && claimAndEnd(worker) == Claim.NONE;
        }
    }

    /** Each fork is claimed exactly once when two threads claim forks while more are being added. */
    @JCStressTest
    @Outcome(id = "3, 0, true", expect = ACCEPTABLE, desc = "each fork ended once, and the source is quiet")
    @Outcome(expect = FORBIDDEN, desc = "a fork was lost or claimed twice, two share an index, or the source is not quiet")
    @State
    public static class ForkAgainstClaims extends ForkState {
        private final Worker worker = CrewFixture.worker();
        private final Worker other = CrewFixture.worker();

        @Actor
        public void thread() {
            for (int fork = 0; fork < FORKS; fork++) {
                source.add(fork);
            }
            claimSome(worker);
        }

        @Actor
        public void other() {
            claimSome(other);
        }

        private void claimSome(Worker worker) {
            for (int fork = 0; fork < FORKS; fork++) {
                claimAndEnd(worker);
            }
        }

        @Arbiter
        public void arbiter(IIZ_Result r) {
            claimSome(worker);
            r.r1 = countFinishedOnce();
            r.r2 = withSharedIndex();
            r.r3 = source.isQuiet() && source.claimed() == FORKS;
        }
    }

    /**
     * If the only running task forks a new task and then finishes, the source never reports, even briefly, that all forks have finished.
     */
    @JCStressTest
    @Outcome(id = "false", expect = ACCEPTABLE, desc = "never quiet")
    @Outcome(expect = FORBIDDEN, desc = "quiet though a fork had not ended")
    @State
    public static class QuietCheckAgainstNestedFork extends ForkState {
        private static final int TIMES = 64;

        public QuietCheckAgainstNestedFork() {
            source.add(0);
        }

        @Actor
        public void task() {
            for (int fork = 1; fork <= TIMES; fork++) {
                source.add(fork);
                source.onEnded(fork - 1);
            }
        }

        @Actor
        public void owner(Z_Result r) {
            for (int times = 0; times < TIMES; times++) {
                r.r1 |= source.isQuiet();
            }
        }
    }

    /** P12: the last fork to finish wakes the owner, which then sees the writes of all forks. */
    @JCStressTest
    @Outcome(id = "2", expect = ACCEPTABLE, desc = "the owner sees all writes")
    @Outcome(expect = FORBIDDEN, desc = "the owner misses a fork's write")
    @State
    public static class AwaitAgainstLastCompletion extends ForkState {
        private final int[] written = new int[2];

        public AwaitAgainstLastCompletion() {
            source.add(0);
            source.add(1);
        }

        @Actor
        public void thread() {
            end(0);
            end(1);
            source.onIdle(); // as a worker does before it exits
        }

        private void end(int fork) {
            written[fork] = 1;
            source.onEnded(fork);
        }

        @Actor
        public void owner(I_Result r) {
            try {
                source.awaitQuiet();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            r.r1 = written[0] + written[1];
        }
    }

    /**
     * P4: if the owner seals the source just as the last fork finishes, at least one of the two threads sees that the source is exhausted
     * and can close the crew.
     */
    @JCStressTest
    @Outcome(id = "false, false", expect = FORBIDDEN, desc = "neither finds it exhausted: the crew would never close")
    @Outcome(expect = ACCEPTABLE, desc = "one of them finds it exhausted, or both")
    @State
    public static class SealAgainstTheLastEnd extends ForkState {
        public SealAgainstTheLastEnd() {
            source.add(0);
        }

        @Actor
        public void owner(ZZ_Result r) {
            source.seal();
            r.r1 = source.exhausted();
        }

        @Actor
        public void fork(ZZ_Result r) {
            source.onEnded(0);
            r.r2 = source.exhausted();
        }
    }

    /** A source whose forks are integers. This class counts how many times each fork finishes or is dropped. */
    abstract static class ForkState {
        private final AtomicIntegerArray ends = new AtomicIntegerArray(FORKS);
        private final AtomicIntegerArray indices = new AtomicIntegerArray(FORKS);

        final ForkSource source = new ForkSource(fork -> ends.incrementAndGet((Integer) fork));

        Claim claimAndEnd(Worker worker) {
            worker.begin();
            Claim claim = CrewFixture.claim(source, worker, 1);
            if (claim == Claim.TASK) {
                indices.incrementAndGet((int) worker.index());
                Integer fork = (Integer) worker.task();
                ends.incrementAndGet(fork);
                worker.end();
                source.onEnded(fork);
            } else {
                worker.end();
            }
            return claim;
        }

        int countFinishedOnce() {
            return count(ends, 1);
        }

        int withSharedIndex() {
            return FORKS - count(indices, 1);
        }

        private static int count(AtomicIntegerArray all, int wanted) {
            int count = 0;
            for (int fork = 0; fork < FORKS; fork++) {
                count += all.get(fork) == wanted ? 1 : 0;
            }
            return count;
        }
    }
}
